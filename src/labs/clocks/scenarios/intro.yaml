# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: Two plans for one dinner
about: Two friends pick a day by letter. One counter orders plans that a letter links. A vector also shows when no letter does.
question: With no clock to trust, which dinner plan replaces which?
topic: order
seed: 1
servers: 2
speed: 0.045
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
    title: Both number their steps. Alice’s letter carries 2, so Ben goes on from 3.
    say: So a plan made after reading another always has the higher number. This counter is a Lamport clock.
    pause: true
    next: Alice changes her mind
    why: "Each friend keeps a counter and adds one for every step: making a plan, sending a letter or reading one. A letter carries the sender’s number, and the reader jumps past it. So if one step could have influenced another, it has the lower number. Textbooks say that it happened before the other."
  - { at: 170ms, title: Ben has not written back. Alice picks another day., do: { decide: Friday, by: alice } }
  - at: 240ms
    title: Alice counts on to 3. Ben’s 4 is higher, yet he has never seen her Friday.
    say: "One number hides the clash. Try this: switch to Vector, which counts each friend’s steps separately."
    pause: true
    button: Vector
    why: "Alice has had no letter, so she goes from 2 to 3. Ben’s 4 is higher, just as it was against Monday, but this time he knew nothing of the other plan. The numbers look alike in both cases.\nA vector clock keeps one count for each friend. A plan replaces another only if none of its counts is lower."
  - { at: 260ms, do: { tell: alice, by: ben } }
  - { at: 330ms, title: "Ben’s letter arrives. Neither plan replaces the other, so Alice keeps both." }
expect:
  - { text: Alice holds both plans, expect: alice holds 2 siblings }
  - always no violation
until: 500ms
