format: 1
lab: kafka
title: Two consumers, six partitions
about: Two consumers of one group share six partitions. Add a third, and see which partitions pause while they move.
topic: groups
seed: 22
servers: 3
speed: 0.15
setup:
  config:
    poem: false
    partitions: 6
    producers: 6
    acks: "1"
    consumers: 6
    members: 2
    group: consumer
    memberHeartbeatEvery: 150ms
    memberTimeout: 700ms
    autoCommitEvery: 200ms
  network: { latency: 35ms }
  workload: { rate: 40, keys: 9 }
script:
  - at: 0ms
    title: Two consumers join a group, and its coordinator shares out the partitions.
    say: Each partition numbers its records with offsets. New ones arrive at the end.
  - when: c1 reads 3 partitions and c2 reads 3 partitions
    delay: 250ms
    title: Each partition has one reader in the group, so the two share the work.
    say: "Try this: add a consumer. Which partitions pause?"
    pause: true
expect:
  - eventually c1 reads 3 partitions and c2 reads 3 partitions
  - always no violation
until: 1500ms
