format: 1
lab: kafka
title: A sentence on three brokers
about: A producer sends a sentence word by word with acks=1. For a moment only the leader has an acknowledged word, and a crash would lose it.
question: Kafka says that it has stored your message. Can it still get lost?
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
    why: >-
      Kafka’s servers are called brokers. One leads, and the followers copy its log a moment later. With acks=1, the
      leader sends the receipt (the acknowledgement) before anyone has copied the word. The black line, the high
      watermark, shows how far all in-sync brokers have copied. Consumers may read only up to it.
    pause: true
    button: Crash leader
answers:
  - after: { crash: b1 }
    when: b2 leads p0
    delay: 330ms
    title: Yes, “fox” is lost. Broker 2 leads now, and never got a copy.
    say: "Broker 1 still has it on disk. Try this: restart Broker 1. Does “fox” come back?"
    why: >-
      When Broker 1 fell silent, the controller made an in-sync follower the leader. Broker 2 has every word before
      the high watermark, but “fox” came after it. The producer holds a receipt, so it will not send “fox” again. The
      consumer never saw it.
    button: Restart Broker 1
  - after: [{ crash: b1 }, { restart: b1 }]
    when: not fox is on b1
    delay: 20ms
    title: No. Broker 1 drops “fox” to match the new leader’s log.
    say: With acks=all, the receipt would have waited until every in-sync broker had a copy.
    why: >-
      All copies of a log must agree, and the leader’s copy counts. So a returning broker cuts off whatever the new
      leader lacks. This is called truncation. With acks=all, the producer would have had no receipt for “fox”, and
      would have sent it again.
expect:
  - eventually fox succeeded and not fox is on b2 and not fox is on b3
  - eventually c1 has read brown
  - always no violation
until: 2600ms
