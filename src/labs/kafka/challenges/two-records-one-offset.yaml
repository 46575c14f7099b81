# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: kafka
title: Two committed records at one offset
about: |
  Make two brokers hold different committed records at the same offset. Kafka had this bug until version 2.1. You may switch on
  **one mistake**, hold messages, and move the leadership as you like. Nobody may crash.
topic: history
difficulty: hard
seed: 1
servers: 3
setup: { config: { poem: false, minInsync: 1 } }
challenge:
  goal: { text: Make two brokers commit different records at one offset, expect: violation of "Equal Below the Mark" }
  tools: { mistake: 1, hold: any, act: any, ask: any }
  why: |
    The follower missed two elections, and its fetch named no leader epoch. So nobody told it to truncate its log. Since KIP-320, every
    fetch carries the epoch, and the leader refuses an outdated one.
  hints:
    - A fetch without a leader epoch can be answered by the wrong log.
    - One broker must miss two changes of leader, so that it follows the same broker as before.
    - "KIP-320 tells how it happened; the scenario of that name shows it."
until: 30s
