format: 1
lab: transactions
title: Two-phase commit blocks
topic: two-phase commit
about: The desk crashes after all participants vote yes. They can neither commit nor abort until it returns.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, commit: twoPhase, guests: 0 }
script:
  - { at: 10ms, do: { order: latte, client: c1, as: first } }
  - { at: 60ms, title: The next customer waits at the till, do: { order: espresso, client: c2, as: second } }
  - when: everything is locked
    title: The desk crashes
    say: Till, stock, bar and shelf have voted yes. They keep their locks and ask in vain.
    do: { crash: desk }
  - when: everything has been locked for 2 seconds
    title: The desk is back
    say: Its disk has no decision, so it answers “aborted”. The coffee was made and is poured away.
    do: { restart: desk }
expect:
  - { expect: everything has been locked for 2 seconds and c1 has 40 coins, text: Everything stays locked }
  - { expect: not everything is locked and 1 drinks were poured away, after: 3s }
  - always the drawer has 0 coins
  - always no violation
until: 5s
