# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: A fast clock wins
about: The plan with the highest timestamp wins. Ben’s clock is 400 ms ahead, so his plan beats a later one.
topic: order
seed: 1
servers: 4
speed: 0.1
setup:
  config: { plan: none, keep: lastWrite, stamp: wall, sync: none }
  clocks: { offset: 0ms }
  network: { latency: 20ms }
script:
  - at: 0ms
    title: "Last write wins: of two plans, each friend keeps the one with the higher timestamp."
    say: Ben’s clock is 400 ms ahead, and nobody knows.
    do: [{ clock: ben +400ms }, { decide: Wednesday, by: alice }]
  - { at: 20ms, do: [{ tell: ben, by: alice }, { tell: cathy, by: alice }] }
  - { at: 100ms, title: Ben proposes Tuesday. His clock makes the timestamp 400 ms too high., do: { decide: Tuesday, by: ben } }
  - { at: 130ms, do: { tell: dave, by: ben } }
  - { at: 240ms, title: Dave has seen Tuesday and replaces it with Thursday., do: { decide: Thursday, by: dave, as: last } }
  - { at: 280ms, do: { tell: cathy, by: dave } }
  - at: 360ms
    title: "Dave’s Thursday was accepted, then lost: Ben’s older Tuesday has the higher timestamp."
    say: "Nobody gets an error. Try this: switch to Lamport. Which plan wins now?"
    pause: true
expect:
  - { text: Dave’s decision is acknowledged, expect: last succeeded }
  - { text: Dave still holds Tuesday, expect: dave holds only Tuesday, after: 300ms }
  - always no violation
until: 600ms
