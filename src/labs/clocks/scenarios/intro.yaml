# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: Two plans for one dinner
about: Two friends pick a day by letter. One counter orders plans that a letter links. A vector also shows when no letter does.
question: With no clock to trust, how can friends tell which plan is newer?
topic: order
seed: 1
servers: 2
speed: 0.042
setup:
  config: { plan: none, sync: none }
  clocks: { offset: 0ms }
  network: { latency: 30ms }
script:
  - at: 0ms
    title: Alice and Ben pick a day for dinner, by letter.
    say: They number their steps instead of reading a clock.
    do: { decide: Monday, by: alice }
  - { at: 30ms, do: { tell: ben, by: alice } }
  - { at: 95ms, do: { decide: Tuesday, by: ben } }
  - at: 155ms
    title: They number their steps. Alice’s letter says 2, so Ben goes on with 3.
    say: A plan always gets a higher number than any plan it knew of. This counter is a Lamport clock.
    pause: true
    next: Alice changes her mind
  - { at: 170ms, title: Ben has not written back. Alice picks another day., do: { decide: Friday, by: alice } }
  - at: 240ms
    title: Friday is 3 and Tuesday is 4, yet neither knew of the other.
    say: "One number cannot show that. Try this: switch to Vector, which counts each friend’s steps separately."
    pause: true
    button: Vector
  - { at: 260ms, do: { tell: alice, by: ben } }
  - { at: 330ms, title: "Ben’s letter arrives. Neither plan replaces the other, so Alice keeps both." }
expect:
  - { text: Alice holds both plans, expect: alice holds 2 siblings }
  - always no violation
until: 500ms
