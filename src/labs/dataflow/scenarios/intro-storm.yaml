# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: A tuple goes missing
about: Storm counts each line as it arrives, and replays a line if one of its words is lost.
topic: Storm
seed: 1
fixedSeed: true
speed: 0.6
setup:
  config: { system: stream, lineEvery: 300ms, tupleTimeout: 2s }
  network: { latency: { uniform: [120ms, 160ms] } }
script:
  - { at: 0ms, title: "The spout emits lines. Bolts split them and count the words.", say: "The acker XORs every id twice: once emitted, once acked." }
  - { when: nothing of line 6 is in flight, delay: 80ms, do: { dropWord: nothing }, title: "The network loses the tuple “nothing”." }
  - { at: 2720ms, pause: true, title: "One id is never acked, so the checksum of line 6 is not 0.", say: "Try this: press play. The spout replays the line. How often is “only” counted then?" }
  - { at: 3200ms, title: "After its timeout, the spout replays the whole line.", say: "Watch the counts of the words that had already arrived." }
  - { when: 6 lines are done, title: "Four words of line 6 were counted twice: at least once.", say: "Try this: choose Exactly once, then drop a tuple." }
expect:
  - the count is finished
  - 1094 words are counted
  - always no violation
until: 45s
