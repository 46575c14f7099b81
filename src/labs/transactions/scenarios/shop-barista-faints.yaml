format: 1
lab: transactions
title: The barista faints
topic: idempotency keys
about: Another barista makes the drink. Then the first one wakes up and finishes it, too. One of the two is recognised by its key and poured away.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, commit: saga, guests: 0 }
script:
  - { at: 10ms, do: { order: latte, client: c1, as: coffee } }
  - { when: b1 makes a drink, delay: 200ms, title: Barista 1 faints, do: { pause: b1 } }
  - { when: b2 makes a drink, delay: 298ms, title: Barista 1 wakes up, do: { resume: b1 } }
expect:
  - coffee was served
  - c1 has had 1 drinks and 1 drinks were poured away
  - always no violation
until: 2s
