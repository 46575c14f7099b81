# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: A tuple goes missing
about: Storm counts each line as it arrives, and replays a line if one of its words is lost.
question: What happens when a stream loses one word?
topic: Storm
seed: 1
fixedSeed: true
speed: 0.7
setup:
  config: { system: stream, countedLines: 46, lineEvery: 1600ms, tupleTimeout: 3s }
  network: { latency: { uniform: [190ms, 210ms] } }
script:
  - { at: 0ms, title: "Storm counts Poe’s poem line by line, as it arrives.", say: "Each word travels as a tuple with a random id, and is acked once it is counted." }
  - { when: raven of line 48 is in flight, delay: 140ms, do: { dropWord: raven }, title: "The network loses the tuple “raven”.", say: "The other three words are counted and acked." }
  - { at: 3200ms, pause: true, title: "“raven” is never acked, so the checksum of line 48 cannot reach 0.", say: "Try this: replay the line. How often is “nevermore” counted then?" }
  - { when: 48 lines are done, title: "The timeout replayed the whole line, so three words count twice.", say: "This is at least once. Try this: choose Exactly once, then drop a tuple." }
answers:
  - after: { replay: w1 }
    when: 48 lines are done
    title: "“nevermore” is counted twice, so Storm’s count is too high."
    say: "The acker cannot tell which word was lost, so the whole line is replayed. Try this: choose Exactly once."
    button: Exactly once
expect:
  - 48 lines are done and the count of nevermore is 2
  - always no violation
until: 30s
