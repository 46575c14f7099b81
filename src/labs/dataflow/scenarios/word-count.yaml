# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: A poem is counted
about: 18 maps and 3 reducers count the 1,090 words of the poem.
topic: MapReduce
seed: 1
setup:
  config: { system: mapreduce }
script:
  - { at: 0ms, say: "18 maps and 3 reducers count the 1,090 words of the poem." }
expect:
  - the count is finished
  - the result is exact
  - the count of the is 56
  - the count of nevermore is 11
  - 1090 words are counted
  - always no violation
until: 5s
