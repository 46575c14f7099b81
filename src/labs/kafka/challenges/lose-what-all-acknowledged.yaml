# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: kafka
title: Lose a record with acks=all
about: |
  Lose a record that was acknowledged with **acks=all**. You may cut links **twice** and crash a broker **once**; here a crash is a power
  failure. `min.insync.replicas` is 1, as in a new installation.
topic: acks
difficulty: hard
seed: 1
servers: 3
setup: { config: { poem: false, minInsync: 1, crash: power } }
challenge:
  goal: { text: Lose a record that was acknowledged with acks=all, expect: a record with acks all is lost }
  tools: { cut: 2, crash: 1, restart: any, ask: any }
  why: |
    “All” means all in-sync replicas, and only the leader was left. It acknowledged the record from memory, and the power failure erased it.
    With `min.insync.replicas=2` it would have refused the write.
  hints:
    - “All” means the in-sync replicas, and that list can shrink.
    - Brokers that are cut off leave the list after 0.9 s. The producer must still reach the leader.
    - A record is in memory first. A power failure loses records that were not flushed.
until: 60s
