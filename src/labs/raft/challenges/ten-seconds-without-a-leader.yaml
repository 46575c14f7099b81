# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: Ten seconds without a leader, by two cuts
about: |
  All five servers are up and stay up. Keep them without a leader from the second second to the twelfth, with **two cuts** and
  nothing else. The run begins before the first election.
topic: elections
difficulty: medium
seed: 1
servers: 5
challenge:
  goal: { text: No leader from 2 s to 12 s, expect: always not there is a leader, after: 2s, within: 10s }
  tools: { cut: 2 }
  why: >-
    A candidate needs three of five votes. With no group larger than two, nobody can win. Raft stays safe, but it is
    available only while a **majority** is connected.
  hints:
    - A leader that is cut off stays in office until it hears of a later term. Be there before the first one is elected.
    - Three servers that reach each other elect a leader. How small must the largest group be?
until: 13s
