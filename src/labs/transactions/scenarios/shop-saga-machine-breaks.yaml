format: 1
lab: transactions
title: A saga retries, then refunds
topic: sagas
about: Both milk frothers break. A latte is tried three times, then the customer gets the money back. Others are served meanwhile.
seed: 1
speed: 0.2
setup:
  config: { layout: shop, commit: saga, guests: 0, beans: 10 }
script:
  - { at: 10ms, do: [{ order: latte, client: c1, as: first }, { order: latte, client: c2, as: second }] }
  - when: first was served and second was served
    title: The frothers break
    do: [{ break: b1 }, { break: b2 }, { order: latte, client: c3, as: third }, { order: espresso, client: c4, as: fourth }]
expect:
  - first was served and second was served
  - third was refused and c3 has 40 coins and the stock has 7 beans
  - fourth was served
  - always no violation
until: 4s
