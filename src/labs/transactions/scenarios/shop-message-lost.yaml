format: 1
lab: transactions
title: Commit, crash, no message
topic: outbox
about: The stock commits and crashes before it notifies the bar. Ada has paid and the beans are taken, but no coffee is made.
seed: 1
speed: 0.2
setup:
  mistakes: [sendAfterCommit]
  config: { layout: shop, commit: saga, guests: 0, beans: 10, customerPatience: 2s }
script:
  - { at: 10ms, do: { order: latte, client: c1, as: coffee } }
  - { when: the stock has 9 beans, delay: 2ms, title: The stock crashes, do: { crash: stock } }
  - { when: stock is down, delay: 100ms, do: { restart: stock } }
expect:
  - violation of "Told After All"
  - coffee is unknown and c1 has 36 coins
until: 3s
