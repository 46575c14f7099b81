# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: A minority notices late
topic: Zab
seed: 1
about: Three of five servers lose power, so no connection closes. The other two answer reads for another ten seconds, but commit nothing.
servers: 5
speed: 1.5
setup: { config: { topic: zab, clients: 1, sessionTimeout: 30s } }
script:
  - { at: 1s, do: { create: /a = 1 } }
  - { at: 2s, title: Three servers lose power., do: [{ crash: n2 }, { crash: n3 }, { crash: n4 }] }
  - { at: 10s, title: "Eight seconds later, a read still works. A write hangs.", do: [{ get: /a, as: early }, { set: /a = 2, as: write }] }
  - { at: 14200ms, do: { get: /a, as: late } }
  - { when: late failed with ConnectionLoss, title: "Now they have noticed, and reads fail too." }
expect: [early returned 1, write is unknown, late failed with ConnectionLoss]
until: 23s
