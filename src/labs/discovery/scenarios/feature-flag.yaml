# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A gradual rollout
about: "A hash of the feature and the caller decides who has it. Raising the percentage only adds callers."
seed: 1
setup: { config: { callers: 3 } }
script:
  - { at: 1s, do: { set: features/search = 60% } }
  - { at: 2s, do: [{ configOf: foo, client: c1, as: a }, { configOf: foo, client: c2, as: b }, { configOf: foo, client: c3, as: c }] }
  - { at: 3s, do: { set: features/search = 100% } }
  - { at: 4s, do: [{ configOf: foo, client: c1, as: d }, { configOf: foo, client: c2, as: e }, { configOf: foo, client: c3, as: f }] }
expect:
  - a says "search on" or b says "search on" or c says "search on"
  - a says "search off" or b says "search off" or c says "search off"
  - d says "search on" and e says "search on" and f says "search on"
until: 5s
