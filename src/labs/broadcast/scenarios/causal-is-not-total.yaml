# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: broadcast
title: Causal is not total
question: Is causal order enough to keep replicas the same?
conclusion: "No, not if the order of concurrent updates matters. Both began at 100: n1 added 10 first and has 220, but n2 doubled first and has 210."
stage: { picture: chats, hide: [vectors] }
about: n1 adds 10 while n2 doubles. Causal broadcast does not order concurrent messages, so each applies its own first, and the replicas diverge.
keywords: [causal or total order, replicas diverge]
listed: 3
topic: order
seed: 1
servers: 2
speed: 0.05
setup:
  config: { order: causal }
  network: { latency: 40ms }
script:
  - { at: 0ms, do: [{ post: Add 10, by: n1 }, { post: Double it, by: n2 }] }
expect:
  - n1 has the value 220 and n2 has the value 210
  - always not causal order was broken
  - always no violation
until: 1s
