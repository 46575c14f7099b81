format: 1
lab: kafka
title: Consumers share the work
about: One consumer cannot keep up with three partitions. More consumers join its group, and each partition goes to one of them.
question: Orders arrive faster than one worker can pack them. What now?
topic: groups
# The stops depend on when the orders arrive.
seed: 380
fixedSeed: true
servers: 3
speed: 0.22
setup:
  config:
    poem: false
    partitions: 3
    producers: 3
    acks: "1"
    consumers: 4
    members: 1
    group: consumer
    workTime: 50ms
    pollRecords: 1
    fetchWait: 20ms
    memberHeartbeatEvery: 100ms
    memberTimeout: 700ms
    autoCommitEvery: 40ms
  network: { latency: 20ms }
  workload: { rate: 33, keys: 9 }
script:
  - at: 0ms
    title: Orders arrive in three queues, which Kafka calls partitions.
    say: A worker that reads them is a consumer.
  - at: 850ms
    title: One consumer reads all three queues, and the orders pile up.
    say: Kafka calls each queue a partition, and a worker a consumer. A packed order takes its packer’s colour.
    why: >-
      Orders arrive at random, about 33 a second, and one consumer can pack only 20. Kafka keeps the rest waiting, so nothing
      is lost, but the delay keeps growing. This backlog is called lag. The orders are split into partitions so that
      several consumers can work side by side.
    pause: true
    next: Add a second consumer
  - at: 851ms
    title: Consumer 2 joins the group, and asks for a share of the work.
    say: A coordinator decides who reads which partition.
    do: { subscribe: c2 }
  - when: 1 partitions have no reader
    delay: 50ms
    title: Partition 2 pauses while it changes hands. This is a rebalance.
    say: Consumer 1 lets go first and marks its place, so that no order is packed twice.
    why: >-
      Consumers that share the work form a consumer group, and each partition has one reader in it. So the old reader
      must stop before the new one starts. It saves how far it got: the flag, called the committed offset. The other
      partitions are read on. With Kafka’s older, eager protocol, all of them would pause.
    pause: true
    next: Finish the hand-over
  - when: 1 partitions have no reader
    delay: 1ms
    title: Consumer 2 starts at the mark.
    say: Each parcel takes the colour of the consumer that packed it.
  - when: c2 reads p2
    delay: 750ms
    title: Consumer 2 has caught up. Consumer 1 still struggles with two queues.
    say: "Try this: add a third consumer. Is that enough?"
    why: >-
      Each partition gets about 11 orders a second, and a consumer packs 20. Consumer 2 has one partition, so it has
      time to spare. Consumer 1 has two, which bring 22 orders a second. Consumer 2 cannot help out, because a
      partition is never shared.
    pause: true
    button: Add a consumer
answers:
  - after: { subscribe: c3 }
    when: c3 reads 1 partitions
    delay: 900ms
    meanwhile: Consumer 3 takes a partition off Consumer 1, and the queues shrink.
    title: Yes. With one partition each, all three keep up.
    say: "Try this: add a fourth consumer. Does it get even faster?"
    why: >-
      The coordinator moved one partition from Consumer 1 to Consumer 3, in another rebalance. Now each consumer gets
      about 11 orders a second and can pack 20, so the backlog melts away. The producers of the orders did not have to
      change anything.
    button: Add a consumer
  - after: [{ subscribe: c3 }, { subscribe: c4 }]
    when: the group is in generation 4
    delay: 55ms
    meanwhile: Consumer 4 asks the coordinator for a share.
    title: No. Consumer 4 stays idle. Each partition has one reader per group.
    say: That keeps each partition in order. To put more consumers to work, you need more partitions.
    why: >-
      If two consumers took turns on one partition, a cancellation could be handled before its order. So Kafka gives
      each partition to one member of the group, and the number of partitions limits how many can work. Consumer 4 is
      still useful as a spare: it takes over if another one crashes.
expect:
  - eventually c1 reads 2 partitions and c2 reads p2
  - always no violation
until: 4s
