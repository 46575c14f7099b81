# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: gossip
title: A rumour spreads
about: One of thirty servers hears a rumour. Each server that knows it tells three others, picked at random.
topic: rumours
# The key moment depends on whom the servers pick.
seed: 38
fixedSeed: true
servers: 30
speed: 0.06
setup:
  network: { latency: { uniform: [50ms, 65ms] } }

script:
  - at: 0ms
    title: g1 hears the rumour “deploy” and passes it on.
    say: Every 200 ms, each server that knows it tells three others, picked at random.
    do: { tell: deploy, to: g1 }

  - at: 298ms
    pause: true
    title: g13 and g16 each pass the rumour to three servers picked at random.
    say: "Pale dots go to servers that already know. Try this: crash g1. Does the rumour die with it?"

expect:
  - { text: The rumour reaches everyone, expect: rumour deploy has reached everyone, within: 2s }
  - always no violation

until: 5s
