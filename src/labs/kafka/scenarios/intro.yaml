format: 1
lab: kafka
title: A sentence on three brokers
about: A producer sends a sentence word by word with acks=1. For a moment only the leader has an acknowledged word, and a crash would lose it.
topic: replication
seed: 1
servers: 3
speed: 0.15
setup:
  config: { poem: false, partitions: 1, acks: "1", fetchWait: 10ms, heartbeatEvery: 100ms, sessionTimeout: 400ms, requestTimeout: 450ms }
  network: { latency: 70ms }
script:
  - at: 0ms
    title: The leader appends each word to its log, and the followers copy it.
    say: With acks=1 the producer gets its receipt as soon as the leader has the word.
    do: { send: The }
  - { at: 145ms, do: { send: quick } }
  - { at: 290ms, do: { send: brown } }
  - { at: 460ms, do: { send: fox, as: fox } }
  - when: fox succeeded
    title: “fox” is acknowledged, but only Broker 1 has it so far.
    say: "Try this: crash the leader. Is “fox” lost?"
    pause: true
expect:
  - eventually fox succeeded and not fox is on b2 and not fox is on b3
  - eventually c1 has read brown
  - always no violation
until: 2600ms
