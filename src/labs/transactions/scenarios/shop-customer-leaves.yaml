format: 1
lab: transactions
title: The customer leaves
topic: sagas
about: Nobody fetches the drink. Nothing can be undone any more, so it is written off, and the drawer keeps the money.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, commit: saga, guests: 0 }
script:
  - { at: 10ms, do: { order: latte, client: c1, as: coffee } }
  - { when: the order of c1 is at make, title: Ada leaves, do: { leave: c1 } }
expect:
  - 1 drinks were written off and the drawer has 4 coins
  - always no violation
until: 6s
