format: 1
lab: transactions
title: The relay skips a row
topic: outbox
about: A latte gets outbox row 1, but an espresso commits row 2 first. The relay now asks only for numbers above 2, so the latte is paid for and never made.
seed: 1
speed: 0.2
setup:
  mistakes: [relayByNumber]
  config: { layout: shop, commit: saga, guests: 0, beans: 10, milkTime: 400ms, customerPatience: 2s }
script:
  - { at: 10ms, do: { order: latte, client: c1, as: slow } }
  - { at: 100ms, do: { order: espresso, client: c2, as: quick } }
expect:
  - violation of "Told After All"
  - quick was served
  - slow is unknown and c1 has 36 coins and the stock has 8 beans
until: 3s
