# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Counting blocks
about: Nodes that count blocks, as Bitcoin 0.1 did, give up their work for a long branch of cheap blocks.
topic: forks
seed: 1
fixedSeed: true
speed: 60
setup: { config: { power: 20 }, mistakes: [countBlocks] }
script:
  - { at: 1ms, title: n6 is cut off and backdates its blocks., say: "Its difficulty falls, so its blocks come fast and count for little.", do: [{ isolate: n6 }, { strategy: n6 warp }] }
  - { at: 2500s, title: The cut heals., do: { heal: all } }
expect: [violation of "Heaviest Known", n1 has 400 blocks]
until: 2560s
