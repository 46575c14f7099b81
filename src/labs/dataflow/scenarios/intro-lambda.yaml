# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Fast and right
about: A stream gives a fresh answer, and a batch job over the whole log replaces it with an exact one.
topic: Lambda
seed: 1
speed: 0.8
setup:
  config: { system: lambda, batchEvery: 2500ms }
script:
  - { at: 0ms, title: "The speed layer counts each line as it joins the log.", say: "The batch layer counts the whole log again and again." }
  - { when: gently of line 4 is in flight, do: { dropWord: gently } }
  - { at: 3500ms, pause: true, title: "A replay counted line 4 twice, so the fast answer is too high.", say: "Try this: press play, and watch the batch view correct it." }
  - { when: the batch view covers 4 lines, title: "The batch view replaces the counts that it covers.", say: "Try this: deploy a bug, then fix it. Is anything lost?" }
expect:
  - the count is finished
  - the result is exact
  - always no violation
until: 38s
