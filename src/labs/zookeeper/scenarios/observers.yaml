# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: Observers do not vote
topic: Zab
seed: 1
about: Two of five servers are observers. They get every commit, but a write needs only two of the three voters.
servers: 5
setup: { config: { topic: zab, clients: 1, observers: 2 } }
script:
  - { at: 1500ms, do: { create: /a = 1 } }
  - { at: 2s, title: "Three of five servers are down, and writes go on.", do: [{ crash: n2 }, { crash: n4 }, { crash: n5 }, { create: /b = 2, as: write }] }
expect: [/a exists on n5, write succeeded]
until: 3s
