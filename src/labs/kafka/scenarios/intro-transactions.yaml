format: 1
lab: kafka
title: A debit and a credit
about: A producer writes to two partitions in one transaction. A read_committed consumer gets both records or neither.
topic: transactions
seed: 1
servers: 3
speed: 0.2
setup:
  config: { poem: false, partitions: 2, transactions: true, isolation: read_committed }
  network: { latency: 40ms }
script:
  - at: 0ms
    title: The producer begins a transaction, and writes a debit and a credit.
    say: The coordinator notes which partitions take part.
    do: [{ begin: w1 }, { send: debit, to: p0, as: debit }, { send: credit, to: p1, as: credit }]
  - when: debit succeeded and credit succeeded
    title: Both records are stored, but the consumer may not read them yet.
    say: "Try this: commit the transaction, or abort it. What does the consumer get?"
    pause: true
expect:
  - eventually debit succeeded and credit succeeded and p0 has an open transaction and not c1 has read debit
  - always no violation
until: 2s
