# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Counting a poem with MapReduce
about: Six workers count the words of Poe’s “The Raven”.
question: How do six machines count the words of one poem?
topic: MapReduce
seed: 1
speed: 0.8
setup:
  config: { system: mapreduce, blockTime: 600ms, lostAfter: 2s }
  network: { latency: { uniform: [180ms, 260ms] } }
script:
  - { at: 0ms, title: "Each map task counts one block of the poem, here a stanza.", say: "Its output stays on that worker’s own disk, sorted into one part for each reducer." }
  - { when: 18 maps are done, title: "Each reducer fetches its words from every map.", say: "This is the shuffle. A word always goes to the reducer of its colour." }
  - { when: 18 maps are done, delay: 1000ms, pause: true, title: "All maps are finished, and the reducers are fetching their output.", say: "Try this: crash w4. Is its finished work safe?" }
  - { when: the count is finished, title: "Every count equals the true one.", say: "Try this: count again, and crash w4 during the shuffle." }
answers:
  - after: { crash: w4 }
    when: a finished map runs again
    delay: 450ms
    title: "No. w4’s finished maps run again, on other workers."
    say: "Their output was only on w4’s disk. Their input has copies elsewhere. Press play to finish the count."
expect:
  - the count is finished
  - the result is exact
  - always no violation
until: 12s
