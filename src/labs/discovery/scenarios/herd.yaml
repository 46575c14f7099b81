# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Every write wakes everybody
about: "With one index for everything, a write to an unrelated key sends every watcher all the rows again."
seed: 1
setup: { config: { instances: 6, callers: 3 }, mistakes: [oneIndexForAll] }
script:
  - { at: 1s, do: { set: limit = 5 } }
expect:
  - violation of "Woken for a Reason"
until: 3s
