# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A stuck leader wakes up
about: "The leader hangs for longer than a TTL. When it wakes, it revokes leases that its successor has renewed."
seed: 1
speed: 3
fixedSeed: true
setup: { config: { registration: lease }, mistakes: [oldLeaderRevokes] }
script:
  - { at: 3s, title: "The leader hangs.", do: { pause: r1 } }
  - { at: 25s, title: "It wakes up with expired timers.", do: { resume: r1 } }
expect:
  - violation of "Kept Lease"
until: 30s
