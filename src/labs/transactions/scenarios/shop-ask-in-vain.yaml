format: 1
lab: transactions
title: Asking the others does not help
topic: two-phase commit
about: All four participants voted yes and none has the decision. They ask each other and stay blocked.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, commit: twoPhase, guests: 0, askOthers: true }
script:
  - { at: 10ms, do: { order: latte, client: c1, as: coffee } }
  - { when: everything is locked, title: The desk crashes, do: { crash: desk } }
expect:
  - everything has been locked for 3 seconds
  - always no violation
until: 4s
