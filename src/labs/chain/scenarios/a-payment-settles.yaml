# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: A payment settles
about: A payment reaches every mempool, enters a block, and is accepted at three confirmations.
topic: forks
seed: 1
script:
  - { at: 1ms, title: The buyer pays 10., do: { pay: 10 coins, as: paid } }
expect: [payment p1 is in the mempool of n1, paid was confirmed, the merchant shipped, payment p1 has 3 confirmations on n6 and all nodes follow one tip]
until: 240s
