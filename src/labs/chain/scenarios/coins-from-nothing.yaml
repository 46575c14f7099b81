# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Coins from nothing
about: In August 2010, an overflow let a block create 184 billion coins. Here the check of sums is left out.
topic: forks
seed: 1
setup: { mistakes: [noSums] }
script:
  - { at: 1s, title: n6 pays itself 184 billion coins., do: { forge: n6 reward } }
expect: [violation of "No Coin from Nothing"]
until: 1100ms
