# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Ids of eight bits
about: A checksum reaches 0 by chance.
topic: Storm
seed: 1
fixedSeed: true
setup:
  config: { system: stream, state: memory }
  mistakes: [shortIds]
  network: { latency: { uniform: [5ms, 200ms] } }
script:
  - { at: 0ms, say: "A checksum reaches 0 by chance." }
expect:
  - violation of "No Word Forgotten"
until: 28s
