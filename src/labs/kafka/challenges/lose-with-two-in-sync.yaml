# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: kafka
title: Lose a record with min.insync.replicas=2
about: |
  Lose a record that was acknowledged with **acks=all**, while `min.insync.replicas` is **2**. Cut links, hold messages and move the
  leadership as often as you like. The power may fail **once**. Forcing an unclean election does not count.
topic: acks
difficulty: hard
seed: 1
servers: 3
setup: { config: { poem: false, minInsync: 2, crash: power } }
challenge:
  goal:
    text: Lose a record despite acks=all and min.insync.replicas=2
    expect: a record with acks all is lost and every election was clean
  tools: { crash: 1, restart: any, cut: any, hold: any, message: any, pause: any, act: any, ask: any }
  hints:
    - Cut off Broker 3, then Broker 2. Is another write acknowledged?
    - Read the words below the brokers’ names. Which broker may still lead, although it is not in sync?
  impossible:
    why: |
      The high watermark moves only while two replicas are in sync. A replica that leaves after that has every committed record, and the
      controller keeps it as an **eligible leader replica**. So two brokers always have the record and may lead. A power failure
      disqualifies one of them, and the controller waits for the other (KIP-966).
    searched: |
      A hunt tried `netsplit hunt kafka --seeds 1..500`, with `min.insync.replicas` 1 and 2 and both kinds of crash. *Committed Stays*
      was never violated. That is evidence, not a proof.
until: 60s
