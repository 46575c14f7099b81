# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: The zxid counter runs out
topic: Zab
seed: 1
about: A zxid has 32 bits for its counter. When they are used up, the leader steps down, so that an election starts a new epoch.
setup: { config: { topic: zab, clients: 1, firstCounter: 4294967292 } }
script:
  - { at: 1s, do: [{ create: /a = 1, as: first }, { create: /b = 2, as: second }] }
expect: [first succeeded, second is unknown, n3 leads epoch 2]
until: 3s
