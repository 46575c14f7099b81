# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: A lost word, exactly once
about: With transaction ids, the same replay changes no count twice.
topic: Storm
seed: 1
setup:
  config: { system: stream, state: txid }
script:
  - { when: raven of line 48 is in flight, do: { dropWord: raven } }
expect:
  - the count is finished
  - the result is exact
  - always no violation
until: 60s
