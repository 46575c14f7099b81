# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: One slow worker
about: One worker is ten times slower, and the whole job waits for it.
topic: MapReduce
seed: 1
setup:
  config: { system: mapreduce }
script:
  - { at: 0ms, do: { throttle: w4 x 10 } }
expect:
  - the count is finished
  - the result is exact
  - always no violation
until: 14s
