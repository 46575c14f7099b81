# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: The newest history wins
topic: Zab
seed: 1
about: The leader is killed. n1 has a write that n2 lacks, so n1 wins although n2 has the higher id.
setup: { config: { topic: zab, clients: 1 } }
script:
  - { at: 1s, do: [{ kill: n2 }, { create: /a = 1, as: write }] }
  - { at: 2s, title: "The leader is killed, and n2 returns.", do: [{ kill: n3 }, { restart: n2 }] }
  - { when: n1 leads epoch 2, title: "n1 wins, because its last zxid is higher than n2’s." }
expect: [write succeeded, n1 leads epoch 2, n2 was synced by DIFF and /a exists on n2]
until: 4s
