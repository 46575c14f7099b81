# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Recovery from lineage
about: After a crash, Spark recomputes only the lost partitions.
topic: Spark
seed: 1
fixedSeed: true
setup:
  config: { system: rdd, cache: true, lostAfter: 1s }
script:
  - { when: job 1 is done, do: { crash: w4 } }
  - { when: w4 is down, delay: 1500ms, do: { run: collect } }
expect:
  - job 2 is done and 2 maps have started and the result is exact
  - always no violation
until: 10s
