# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: generals
title: Two requests, one number
about: |
  Five replicas withstand one liar. Make two loyal ones execute different requests at the same number, with **one traitor** and
  **one mistake** (*Settings*, *Break the protocol*).
topic: replicas
difficulty: hard
seed: 1
servers: 5
setup:
  network: { latency: 20ms, loss: 0 }
  config: { problem: replicas }
challenge:
  goal: { text: Two requests at one number, expect: violation of "One Request per Number" }
  tools: { act: 1, mistake: 1, message: any, ask: any }
  why: Two quorums must share a loyal replica. If they share only the traitor, it votes for both requests.
  hints:
    - Of five replicas, how many must two groups of three share? Who could that be?
    - The liar has to be the primary, and needs two requests that it can tell apart.
until: 30s
