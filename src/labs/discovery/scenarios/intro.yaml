# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Addresses in the code
about: "An instance dies, and callers with hard-coded addresses call it forever."
seed: 1
speed: 1
fixedSeed: true
setup: { preset: lecture, config: { lookup: hardcoded } }
script:
  - { at: 0s, title: "Each caller has foo’s three addresses in its code.", say: "It calls them in turn." }
  - { at: 1500ms, title: "Instance f2 dies.", say: "Nobody is told.", do: { stop: f2 } }
  - { when: 2 requests failed and not c1 calls f2 }
  - { when: c1 calls f2, delay: 95ms, pause: true, title: "f2 has died, but its address is in the code: one request in three fails.", say: "Try this: replace f2. Do the callers find its new address?" }
expect:
  - 30 requests failed
  - c1 has a stale address
until: 40s
