# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Stop without warning
about: "An instance that just stops costs requests until its check fails and the TTL ends."
seed: 1
fixedSeed: true
setup: { config: { lookup: dns, dnsTtl: 5s } }
script:
  - { at: 1s, do: { stop: f2 } }
expect:
  - 1 requests failed
  - not c1 knows f2 and not c2 knows f2
until: 20s
