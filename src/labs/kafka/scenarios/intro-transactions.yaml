format: 1
lab: kafka
title: Ann pays Bob
about: A producer writes to two partitions in one transaction. A read_committed consumer gets both records or neither.
question: A payment is two records. How do we get both, or neither?
topic: transactions
seed: 1
servers: 3
speed: 0.16
setup:
  config: { poem: false, partitions: 2, transactions: true, isolation: read_committed }
  network: { latency: 40ms }
script:
  - at: 0ms
    title: "Ann pays Bob 10 coins. A payment app writes two records: −10 and +10."
    say: Ann’s record goes first.
    do: { send: Ann −10, to: p0 }
  - when: c1 has read 1 records
    delay: 50ms
    title: Ann has paid, but Bob’s +10 is not written yet. 10 coins are missing.
    say: The consumer has already read Ann’s half. If the producer crashed now, it would stay that way.
    why: >-
      The payment app is a producer, and the bank’s screen is a consumer. Ann’s and Bob’s records go to different logs
      (partitions) on different servers (brokers), so they cannot be written in one step. Without a transaction, each
      record counts as soon as it is stored, whether or not the other one ever follows.
    pause: true
    next: Now use a transaction
  - when: c1 has read 1 records
    delay: 1ms
    title: Bob’s +10 arrives late. Ann then pays 20 more, this time in a transaction.
    say: The app tells a coordinator which records belong together.
    do: [{ send: Bob +10, to: p1 }, { begin: w1 }, { send: Ann −20, to: p0, as: debit }]
  - when: debit succeeded
    title: Bob got his +10. Now Ann pays 20 in a transaction, and her −20 is hidden.
    say: Nothing looks missing. A coordinator tracks the transaction, and cancels it if the producer crashes.
    why: >-
      A transaction ties records together. A broker called the coordinator keeps track of it. While it is open, this
      consumer (read_committed) must stop before its first record, at the last stable offset. If the producer falls
      silent, the coordinator aborts the transaction after a timeout, and the consumer skips its records.
    pause: true
    next: Write Bob’s +20
  - when: debit succeeded
    delay: 1ms
    title: Bob’s half goes to the other partition, in the same transaction.
    say: It is hidden too.
    do: { send: Bob +20, to: p1, as: credit }
  - when: credit succeeded
    title: Both halves are stored, and still hidden. Only a commit unlocks them.
    say: "Try this: commit, which makes the transaction final. What does the consumer get?"
    why: >-
      The brokers cannot know whether more records will follow, or whether the producer will change its mind. So this consumer must wait until the producer commits or aborts. Others can still write to both logs. If the producer crashes
      instead, the coordinator aborts the transaction after a timeout.
    pause: true
    button: Commit
answers:
  - after: { commit: w1 }
    when: c1 has read 4 records
    delay: 100ms
    meanwhile: The coordinator saves the decision, and unlocks each partition in turn.
    title: The consumer gets both halves, and the coins add up.
    say: The coordinator saved one decision, and put a commit marker in each partition to unlock it.
    why: >-
      The coordinator first saves “commit” in its own replicated log. From then on, the outcome cannot change. Then it
      appends a marker to each partition, which releases the records before it. One marker may arrive a moment before
      the other, but a consumer never gets a half whose partner is cancelled.
  - after: { abort: w1 }
    when: not p0 has an open transaction and not p1 has an open transaction
    delay: 150ms
    meanwhile: The coordinator saves the decision, and then tells each partition.
    title: The consumer gets neither. Abort markers tell it to skip both records.
    say: The records stay in the logs, but they never count.
    why: >-
      An abort deletes nothing from the logs. The coordinator saves “abort”, and appends an abort marker to each
      partition. That unlocks the logs, and the consumer skips the records of this transaction. Ann keeps her coins.
expect:
  - eventually debit succeeded and credit succeeded and p0 has an open transaction and c1 has read 2 records
  - always no violation
until: 3s
