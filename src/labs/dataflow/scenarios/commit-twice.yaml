# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Two attempts, one output
about: A reducer and its backup copy both commit.
topic: MapReduce
seed: 1
setup:
  config: { system: mapreduce, backup: paper }
  mistakes: [commitUnasked]
script:
  - { at: 0ms, say: "A reducer and its backup copy both commit." }
expect:
  - violation of "One Result per Part"
until: 6s
