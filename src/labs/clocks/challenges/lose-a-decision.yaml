# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: Lose a decision although all watches agree
about: |
  All watches agree within 50 ms, and nobody may touch a clock. Make a friend’s plan vanish, although nobody who saw it replaced it. You may
  switch on **one mistake** and ask friends whatever you like.
topic: order
difficulty: medium
seed: 1
servers: 4
setup:
  config: { plan: none }
  clocks: { offset: 25ms }
challenge:
  goal: { text: A plan is lost although nobody replaced it, expect: violation of "Decisions Survive" }
  tools: { mistake: 1, ask: any }
  why: Two **concurrent** plans have no right order. Last write wins keeps one and drops the other, however good the clocks are.
  hints:
    - While both plans are kept, nothing is lost. Which mistake throws one away?
    - Two friends decide, and neither has heard of the other. Then one tells the other.
until: 30s
