format: 1
lab: transactions
title: A refund that restores the old balance
topic: sagas
about: The frothers are broken, and Ada gets the money back. The drawer is set to what it held before, and Ben’s coins vanish.
seed: 1
speed: 0.2
setup:
  mistakes: [restoreBalance]
  config: { layout: shop, commit: saga, guests: 0 }
script:
  - { at: 5ms, do: [{ break: b1 }, { break: b2 }] }
  - { at: 10ms, do: { order: latte, client: c1 } }
  - { at: 50ms, do: { order: espresso, client: c2 } }
expect:
  - violation of "Money Is Neither Made Nor Lost"
until: 2500ms
