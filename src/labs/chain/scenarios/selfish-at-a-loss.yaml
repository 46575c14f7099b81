# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Selfish mining at a loss
about: Until the difficulty changes, a selfish miner gets a larger share of fewer blocks, and earns less per hour.
topic: attacks
seed: 1
fixedSeed: true
speed: 30
setup: { config: { topic: attacks, power: 40, window: 2016 } }
script:
  - { at: 1ms, title: n6 mines selfishly with 40 %., say: "Honestly, it would earn 240 blocks in these 100 minutes.", do: { strategy: n6 selfish } }
expect: [n6 earned 170 blocks, always not n6 earned 225 blocks]
until: 100min
