# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Fast and right
about: A stream gives a fresh answer, and a batch job over the whole log replaces it with an exact one.
question: Can a count be both fresh and exact?
topic: Lambda
seed: 1
fixedSeed: true
speed: 1.1
setup:
  config: { system: lambda, lineEvery: 400ms, batchEvery: 5s, blockTime: 400ms }
  network: { latency: { uniform: [90ms, 110ms] } }
script:
  - { at: 0ms, title: "A stream counts each new line of the log at once.", say: "This speed view is fresh, but a failure can make it wrong." }
  - { at: 1150ms, do: { run: collect }, title: "A slow batch job recounts the log from its start.", say: "The answer is its exact batch view, plus the speed view of the newer lines." }
  - { when: tapping of line 5 is in flight, do: { dropWord: tapping } }
  - { when: line 5 is replayed, delay: 450ms, pause: true, title: "The stream counted line 5 twice, so “door” is too high.", say: "Try this: run the batch. Does the error stay?" }
  - { when: the batch view covers 5 lines, title: "The next batch view has corrected line 5.", say: "Try this: deploy a bug, then fix it. Is anything lost?" }
answers:
  - after: { run: collect }
    when: the batch view covers 5 lines
    delay: 50ms
    title: "The error is gone: the batch view recounted line 5 from the log."
    say: "Try this: deploy a bug. Can that be repaired too?"
  - after: [{ run: collect }, { configure: { keepCapitals: true } }]
    when: not the count of And is 0
    title: "The buggy code counts “And” apart from “and”."
    say: "Try this: fix the bug. What happens to the wrong counts?"
  - after: [{ run: collect }, { configure: { keepCapitals: true } }, { configure: { keepCapitals: false } }]
    when: the count of And is 0
    delay: 50ms
    title: "The next batch run has repaired the past."
    say: "The log never changes, so every count can be computed again."
expect:
  - the count of door is 3
  - the count is finished
  - the result is exact
  - always no violation
until: 65s
