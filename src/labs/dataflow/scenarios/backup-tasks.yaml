# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Backup tasks beat a straggler
about: Copies of the last tasks finish the same job in under five seconds.
topic: MapReduce
seed: 1
fixedSeed: true
setup:
  config: { system: mapreduce, backup: paper }
script:
  - { at: 0ms, do: { throttle: w4 x 10 } }
expect:
  - the count is finished
  - the result is exact
  - always no violation
until: 5s
