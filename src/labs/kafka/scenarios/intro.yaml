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
    title: A producer sends the word “The” to Kafka.
    say: Kafka’s servers are called brokers.
    do: { send: The }
  - when: c1 has read The
    delay: 1ms
    title: Kafka keeps each word on three servers, called brokers.
    say: The leader stores it first, and the followers copy it. Only then may the consumer read it.
    why: >-
      Kafka passes messages from producers to consumers, and stores them in a numbered list called a partition. A
      word’s number is its offset. Followers that keep up with the leader are in-sync replicas. The black line, the
      high watermark, shows how far all of them have copied. If the leader fails, the controller picks a new one.
    pause: true
    next: Send more words
  - when: c1 has read The
    delay: 1ms
    title: The producer gets a receipt as soon as the leader has a word.
    say: This setting is called acks=1. The copies follow a moment later.
    do: { send: quick, as: quick }
  - { when: quick succeeded, delay: 5ms, do: { send: brown, as: brown } }
  - { when: brown succeeded, delay: 185ms, do: { send: fox, as: fox } }
  - when: fox succeeded
    title: The producer has a receipt for “fox”, but only Broker 1 has the word.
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
    meanwhile: Broker 1 falls silent. The controller waits a moment, and picks a new leader.
    title: Yes, “fox” is lost. Broker 2 leads now, and never got a copy.
    say: "Broker 1 still has it on disk. Try this: restart Broker 1. Does “fox” come back?"
    why: >-
      When Broker 1 fell silent, the controller made an in-sync follower the leader. Broker 2 has every word before
      the high watermark, but “fox” came after it. The producer holds a receipt, so it will not send “fox” again. The
      consumer never saw it.
    button: Restart Broker 1
  - after: [{ crash: b1 }, { restart: b1 }]
    when: all replicas are in sync and not fox is on b1
    delay: 20ms
    meanwhile: Broker 1 compares its log with the new leader’s.
    title: No. Broker 1 drops “fox” to match the new leader’s log.
    say: "The receipt came too early. Try this: switch to acks=all."
    button: acks=all
    why: >-
      All copies of a log must agree, and the leader’s copy counts. So a returning broker cuts off whatever the new
      leader lacks. This is called truncation. With acks=all, the producer would have had no receipt for “fox”, and
      would have sent it again.
  - after: [{ crash: b1 }, { restart: b1 }, { configure: { acks: all } }]
    when: all replicas are in sync
    delay: 1ms
    title: With acks=all, the leader waits for the copies before it sends a receipt.
    say: "Try this: send the next word. When does its receipt come?"
    why: >-
      The producer chooses how long it waits. With acks=0 it does not wait at all, with acks=1 it waits for the
      leader, and with acks=all for every in-sync replica. The last is the slowest, and has been Kafka’s default since
      version 3.0.
    button: Send “jumps”
  - after: [{ crash: b1 }, { restart: b1 }, { configure: { acks: all } }, { send: jumps }]
    when: c1 has read jumps
    delay: 5ms
    meanwhile: The receipt waits while the followers copy “jumps”.
    title: The receipt for “jumps” came only once all three brokers had it.
    say: That is slower, but with three in sync, one crash loses nothing. (A word has the colour of the leader that took it.)
    why: >-
      Whichever in-sync follower leads next, it has every word that got a receipt. Had the leader crashed earlier, the
      producer would have had no receipt, and would have sent the word again. The price is one more round trip for
      each write.
expect:
  - eventually fox succeeded and not fox is on b2 and not fox is on b3
  - eventually c1 has read brown
  - always no violation
until: 4s
