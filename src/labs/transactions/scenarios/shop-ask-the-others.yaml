format: 1
lab: transactions
title: Ask the others
topic: two-phase commit
about: Only the shelf receives “commit” before the desk crashes. The others learn the decision from it.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, commit: twoPhase, guests: 0, askOthers: true }
script:
  - { at: 10ms, do: { order: latte, client: c1, as: coffee } }
  - { when: everything is locked, title: Only the shelf hears the desk, do: { cut: desk > till stock bar } }
  - { when: shelf has committed, title: The desk crashes, do: [{ crash: desk }, { heal: all }] }
expect:
  - coffee was served
  - till has committed and stock has committed and bar has committed
  - always no violation
until: 3s
