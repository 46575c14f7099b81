# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: dataflow
title: Repairing a bad deployment
about: Buggy code keeps capitals. After the fix, the next batch run repairs every count from the log.
topic: Lambda
seed: 1
setup:
  config: { system: lambda, lineEvery: 60ms }
script:
  - { at: 1s, do: { configure: { keepCapitals: true } } }
  - { when: the count is finished, do: { configure: { keepCapitals: false } } }
expect:
  - the count of Nevermore is 8 and the count of nevermore is 3
  - the count of nevermore is 11 and the result is exact
  - always no violation
until: 26s
