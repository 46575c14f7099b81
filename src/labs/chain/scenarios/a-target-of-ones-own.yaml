# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: A target of one’s own
about: Nodes that believe a header’s target accept blocks that took almost no work.
topic: forks
seed: 1
setup: { mistakes: [believeBits] }
script:
  - { at: 1s, title: n6 chooses an easy target., do: { forge: n6 bits } }
expect: [violation of "Work as Ruled"]
until: 2s
