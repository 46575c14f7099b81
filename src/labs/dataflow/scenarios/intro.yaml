# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Counting a poem with MapReduce
about: Six workers count the words of Poe’s “The Raven”.
topic: MapReduce
seed: 1
speed: 0.8
setup:
  config: { system: mapreduce, blockTime: 600ms, lostAfter: 2s }
  network: { latency: { uniform: [180ms, 260ms] } }
script:
  - { at: 0ms, title: "Each map task counts one stanza, on a worker that stores it.", say: "Its output stays on that worker’s own disk." }
  - { when: 18 maps are done, title: "Each reducer fetches its words from every map.", say: "This is the shuffle." }
  - { when: 18 maps are done, delay: 1600ms, pause: true, title: "The same word always goes to the same reducer.", say: "Try this: crash w4. Its maps are finished. Is their work safe?" }
expect:
  - the count is finished
  - the result is exact
  - always no violation
until: 12s
