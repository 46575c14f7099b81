format: 1
lab: transactions
title: Card declined
topic: sagas
about: The cup is queued before the customer pays. When the card is declined, the drink is half made, and is poured away.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, commit: saga, payFirst: false, guests: 0, beans: 10 }
script:
  - { at: 10ms, do: [{ block: c1 }, { order: latte, client: c1, as: coffee }] }
expect:
  - coffee was refused
  - { expect: 1 drinks were poured away and c1 has 40 coins, text: The money is untouched and the beans are gone }
  - the stock has 9 beans
  - always no violation
until: 2s
