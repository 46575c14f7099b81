# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Deregister, wait, stop
about: "An instance that deregisters and outlives the DNS TTL can stop without one failed request."
seed: 1
setup: { config: { lookup: dns, dnsTtl: 5s } }
script:
  - { at: 1s, title: "f2 deregisters and goes on serving.", do: { drain: f2 } }
  - { at: 7s, title: "The TTL has passed, so f2 stops.", do: { stop: f2 } }
expect:
  - always not 1 requests failed
  - always no violation
until: 15s
