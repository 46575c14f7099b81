# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: Containers and TTLs
topic: znodes
seed: 1
about: The leader deletes a container once its last child is gone, and a TTL znode that nobody has changed for its time to live.
speed: 1
setup: { config: { topic: znodes, containerCheck: 2s } }
script:
  - { at: 1s, do: [{ create: /jobs, mode: container }, { create: /jobs/one }, { create: /cache = 1, ttl: 4s }] }
  - { at: 3s, title: The container’s last child is deleted., say: "The leader’s next check removes /jobs, and a later one /cache.", do: { delete: /jobs/one } }
expect:
  - { expect: /cache exists on n3 and not /jobs exists on n3, after: 3s }
  - { expect: not /cache exists on n3, after: 5s }
until: 8s
