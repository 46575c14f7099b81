format: 1
lab: kafka
title: Ann pays Bob
about: A producer writes to two partitions in one transaction. A read_committed consumer gets both records or neither.
question: Ann pays Bob 10 coins. How do we make sure nobody sees only half?
topic: transactions
seed: 1
servers: 3
speed: 0.18
setup:
  config: { poem: false, partitions: 2, transactions: true, isolation: read_committed }
  network: { latency: 40ms }
script:
  - at: 0ms
    title: "A transfer is two records: Ann loses 10 coins, and Bob gains 10."
    say: The producer begins a transaction, and writes the first.
    do: [{ begin: w1 }, { send: Ann −10, to: p0, as: debit }]
  - when: debit succeeded
    title: Half of the transfer is stored. Kafka hides it from the consumer.
    say: Read alone, it would make 10 coins vanish. So the producer wraps both halves in a transaction.
    why: >-
      Ann’s and Bob’s records go to different logs (partitions) on different servers (brokers), so they cannot be
      written in one step. A transaction ties them together. While it is open, this consumer (read_committed) must
      stop before its first record. That place is called the last stable offset.
    pause: true
    next: Write Bob’s half
  - when: debit succeeded
    delay: 1ms
    title: Bob’s half goes to another log, on another broker.
    say: Kafka calls each log a partition.
    do: { send: Bob +10, to: p1, as: credit }
  - when: credit succeeded
    title: Both halves are stored, and still hidden. The producer must decide.
    say: "Try this: commit, which makes the transaction final. What does the consumer get?"
    why: >-
      The brokers cannot know whether more records will follow, or whether the producer will change its mind. So both
      logs stay locked until the producer tells the coordinator to commit or to abort. If the producer crashes
      instead, the coordinator aborts the transaction after a timeout.
    pause: true
    button: Commit
answers:
  - after: { commit: w1 }
    when: c1 has read 2 records
    delay: 100ms
    title: The consumer gets both halves. A commit marker unlocked each log.
    say: The coordinator saves its decision first, so both markers are written even if it crashes.
    why: >-
      The coordinator first saves “commit” in its own replicated log. From then on, the outcome cannot change. Then it
      appends a marker to each partition, which releases the records before it. One marker may arrive a moment before
      the other, but a consumer never gets a half whose partner is cancelled.
  - after: { abort: w1 }
    when: not p0 has an open transaction and not p1 has an open transaction
    delay: 150ms
    title: The consumer gets neither. Abort markers tell it to skip both records.
    say: The records stay in the logs, but they never count.
    why: >-
      A log only grows, so nothing is deleted. The coordinator saves “abort”, and appends an abort marker to each
      partition. That unlocks the logs, and the consumer skips the records of this transaction. Ann keeps her coins.
expect:
  - eventually debit succeeded and credit succeeded and p0 has an open transaction and c1 has read 0 records
  - always no violation
until: 2500ms
