# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A reused address
about: "Another service gets a dead instance’s address, and answers requests meant for foo."
seed: 1
setup: { config: { lookup: hardcoded }, mistakes: [trustAddress] }
script:
  - { at: 1s, do: { stop: f2 } }
  - { at: 2s, do: { reuse: f2 } }
expect:
  - violation of "The Right Service"
until: 5s
