format: 1
lab: transactions
title: A morning in the coffee shop
topic: sagas
about: Each order is a saga over till, stock, bar and shelf. Orders overlap. When the milk frothers break, lattes are refunded.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, guests: 4 }
script:
  - at: 900ms
    title: The milk frothers break
    say: A latte is tried three times. Then each step that was done is undone, the last first.
    do: [{ break: b1 }, { break: b2 }]
  - { at: 2200ms, title: They work again, do: [{ repair: b1 }, { repair: b2 }] }
expect:
  - { expect: c1 has had 1 drinks, within: 900ms }
  - always no violation
until: 4s
