# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Spark remembers the recipe
about: Spark computes nothing before an action, and keeps the lineage of each partition.
question: How does Spark recover lost data without copies?
topic: Spark
seed: 1
speed: 0.8
setup:
  config: { system: rdd, cache: true, submitAt: 1s, blockTime: 600ms, lostAfter: 1s }
script:
  - { at: 0ms, title: "A Spark program is a recipe. Nothing has run yet.", say: "Each row is a dataset (RDD), and each box is one partition of it." }
  - { at: 1s, title: "Asking for the result, with collect, starts the job.", say: "A box names the worker that holds it. The lines are its recipe, or lineage." }
  - { when: job 1 is done, delay: 100ms, pause: true, title: "Each computed partition is on just one worker, with no copy.", say: "Try this: crash w4. How much is lost?" }
answers:
  - after: { crash: w4 }
    when: w4 is down
    delay: 1500ms
    title: "Only w4’s partitions are lost. Spark still knows their lineage."
    say: "Try this: collect again. How much is recomputed?"
  - after: [{ crash: w4 }, { run: collect }]
    when: job 2 is done
    delay: 100ms
    title: "In stage 1, Spark recomputed only the lost partitions."
    say: "It followed their lineage back to the blocks, reused all the others, and summed again."
expect:
  - the count is finished
  - the result is exact
  - 18 partitions are cached
  - always no violation
until: 8s
