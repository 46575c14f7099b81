# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Too fast
about: Blocks come as fast as they travel, so about two in five are stale.
topic: forks
seed: 1
speed: 0.5
setup: { config: { spacing: 300ms, window: 2016 } }
script:
  - { at: 0s, title: A block every 300 ms., say: Miners often build on a tip that is already out of date. }
expect: [n1 has 50 stale blocks, always not n1 has 160 blocks]
until: 60s
