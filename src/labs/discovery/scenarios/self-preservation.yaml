# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Eureka keeps a dead instance
about: "One of six instances dies. The renewals fall below 85 %, so Eureka evicts nobody."
seed: 1
speed: 30
fixedSeed: true
setup: { config: { registration: eureka, instances: 6, requestEvery: 5s } }
script:
  - { at: 40s, do: { stop: f2 } }
  - { at: 400s, title: Six minutes later f2 is still listed. }
expect:
  - always (f2 is in the catalogue or not 5 requests succeeded)
until: 401s
