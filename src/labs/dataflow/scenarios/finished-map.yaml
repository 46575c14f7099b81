# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: A finished map runs again
about: A worker crashes after its maps are done. Their output was on its disk.
topic: MapReduce
seed: 1
fixedSeed: true
setup:
  config: { system: mapreduce }
script:
  - { when: 18 maps are done, do: { crash: w4 } }
expect:
  - a finished map runs again
  - 20 maps have started
  - always no reducer ran twice
  - the count is finished
  - the result is exact
  - always no violation
until: 12s
