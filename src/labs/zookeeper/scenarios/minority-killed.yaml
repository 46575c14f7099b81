# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: A minority is silent
topic: Zab
seed: 1
about: Three of five servers are killed. Their connections close, so the other two notice within a tick. Then they answer nothing, not even reads.
servers: 5
speed: 1
setup: { config: { topic: zab, clients: 1 } }
script:
  - { at: 1s, do: { create: /a = 1 } }
  - { at: 2s, title: Three servers are killed., do: [{ kill: n2 }, { kill: n3 }, { kill: n4 }] }
  - { at: 4200ms, do: { get: /a, as: read } }
  - { when: read failed with ConnectionLoss, title: "n1 and n5 have no quorum, so even a read fails." }
expect: [{ expect: n1 is looking and n5 is looking, after: 2s, within: 2100ms }, read failed with ConnectionLoss]
until: 8s
