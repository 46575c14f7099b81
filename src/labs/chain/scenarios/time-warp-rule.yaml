# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: The time warp rule
about: With the rule of BIP 94, backdating no longer drives the difficulty down, and the lone branch stays the shorter one.
topic: forks
seed: 1
fixedSeed: true
speed: 60
setup: { config: { power: 20, warpRule: true } }
script:
  - { at: 1ms, title: n6 is cut off and backdates its blocks., say: "Its difficulty falls, so its blocks come fast and count for little.", do: [{ isolate: n6 }, { strategy: n6 warp }] }
  - { at: 2500s, title: The cut heals., do: { heal: all } }
expect: [{ expect: always not n6 follows the longest branch, after: 1500s, within: 990s }]
until: 2560s
