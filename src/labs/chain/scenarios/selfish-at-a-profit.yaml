# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Selfish mining at a profit
about: Stale blocks do not count, so the difficulty falls. Only then does the selfish miner earn more per hour.
topic: attacks
seed: 2
fixedSeed: true
speed: 30
setup: { config: { topic: attacks, power: 40, window: 20 } }
script:
  - { at: 1ms, title: n6 mines selfishly with 40 %., say: "Honestly, it would earn 240 blocks in these 100 minutes.", do: { strategy: n6 selfish } }
expect: [n6 earned 250 blocks, n1 has a difficulty below 80]
until: 100min
