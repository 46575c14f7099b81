# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: A poem is counted
question: How does MapReduce count words on many machines?
conclusion: Map tasks each read one block of the text, and reducers add up each word’s counts. Here 18 maps and 3 reducers count a poem’s words, and find “raven” 10 times.
about: 18 maps and 3 reducers count the 1,090 words of the poem.
keywords: [shuffle and sort, mapper and reducer, input split]
listed: 1
topic: MapReduce
seed: 1
setup:
  config: { system: mapreduce }
script:
  - { at: 0ms, say: "A poem is stored in 18 blocks, and the workers run one map task for each block." }
expect:
  - the count is finished
  - the result is exact
  - the count of the is 56
  - the count of nevermore is 11
  - 1090 words are counted
  - always no violation
  - 18 maps are done and 3 reducers are done
until: 5s
