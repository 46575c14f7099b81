format: 1
lab: gossip
title: Gossiped heartbeat tables
about: Each server gossips a table of counters. A row that stops rising fails, and is removed later. Shorten the cleanup time, and crash another server.
topic: failure detection
seed: 1
servers: 5
speed: 1
setup:
  config: { detector: gossip, failTime: 8s, cleanupTime: 16s }
  network: { latency: 200ms }
script:
  - { at: 3s, title: "g4 crashes, so its counter stops rising.", do: { crash: g4 } }
  - { when: g1 believes g4 is dead, title: "g4’s counter has not risen at g1 for 8 s, so g1 marks the row as failed." }
  - { when: g1 believes g4 is unknown, title: "After 16 s more, g1 removes the row." }
expect:
  - everyone believes g4 is dead
  - everyone believes g4 is unknown
  - always no violation
until: 60s
