# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Grey failure
about: "Three instances pass their checks and fail requests. Only callers notice, and each ejects just one."
seed: 1
setup: { config: { instances: 4, ejection: true } }
script:
  - { at: 1s, do: [{ behave: f1 grey }, { behave: f2 grey }, { behave: f3 grey }] }
expect:
  - always f3 is listed as passing
  - c1 has ejected 1 addresses
  - always no violation
until: 15s
