# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Spark remembers the recipe
about: Spark computes nothing before an action, and keeps the lineage of each partition.
topic: Spark
seed: 1
speed: 0.8
setup:
  config: { system: rdd, cache: true, submitAt: 1s, blockTime: 600ms, lostAfter: 1s }
script:
  - { at: 0ms, title: "Transformations only describe the work. Nothing has run yet.", say: "Each row is an RDD, and each box is a partition." }
  - { at: 1s, title: "The action collect starts a job with two stages.", say: "Steps without a shuffle between them run as one task." }
  - { when: job 1 is done, delay: 100ms, pause: true, title: "The words stay cached in the workers’ memory.", say: "Try this: crash w4, then collect again. Which partitions are recomputed?" }
expect:
  - the count is finished
  - the result is exact
  - 18 partitions are cached
  - always no violation
until: 8s
