# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: Two plans for one dinner
about: Two friends pick a day by letter. One counter orders plans that a letter links. A vector also shows when no letter does.
question: Clocks disagree. So how can we tell which plan replaces which?
topic: order
seed: 1
servers: 2
speed: 1
setup:
  config: { plan: none, sync: none, maxOffset: 60s, patience: 10s }
  clocks: { offset: 0ms }
  network: { latency: 1s }
script:
  - { at: 0ms, title: Alice and Ben want to agree on a day for dinner., do: { clock: ben +20s } }
  - at: 1100ms
    title: Alice and Ben plan dinner by letter, but their clocks disagree.
    say: So the time on a letter cannot tell which plan came after which. Servers have the same problem.
    pause: true
    next: Count steps instead
    why: "Alice and Ben stand for two servers that can only send each other messages. No two clocks tick at quite the same rate, and neither friend knows whose is wrong. A plan that Alice makes ten seconds after Ben’s would still carry the earlier time."
  - { at: 1101ms, title: "Alice plans Monday, and writes to Ben.", say: Each numbers their own steps., do: { decide: Monday, by: alice } }
  - { at: 1900ms, do: { tell: ben, by: alice } }
  - at: 4500ms
    title: "Each friend counts steps: making a plan, sending it, reading a letter."
    say: A letter carries the sender’s count, and the reader jumps past it. This counter is a Lamport clock.
    pause: true
    next: Let Ben pick another day
    why: "A counter needs no clock. Making the plan was Alice’s step 1, and sending it was step 2, so the letter carries 2. Ben reads it afterwards, so his step must get a higher number."
  - { at: 4600ms, title: "Ben has read Monday, and prefers Tuesday.", do: { decide: Tuesday, by: ben } }
  - at: 6200ms
    title: Ben’s Tuesday is step 4. That beats Monday’s 1, so Ben drops Monday.
    say: Along the yellow path the count only rises. So a plan always beats the plans that led to it.
    pause: true
    next: Alice changes her mind
    why: "The count rises along each friend’s line and along each letter. So if one step could have influenced another, it has the lower number. Textbooks say that it happened before the other."
  - { at: 6300ms, title: Ben has not written back. Alice picks another day., do: { decide: Friday, by: alice } }
  - at: 7900ms
    title: Friday is only step 3. Should it lose to a plan that never saw it?
    say: "One number hides the clash. Try this: switch to Vector, which counts each friend’s steps separately."
    pause: true
    button: Vector
    why: "Alice has had no letter, so she goes from 2 to 3. Ben’s 4 is higher, just as it was against Monday, but this time he knew nothing of the other plan. The numbers look alike in both cases.\nA vector clock keeps one count for each friend. A plan replaces another only if none of its counts is lower."
  - { at: 8s, do: { tell: alice, by: ben } }
  - { at: 10100ms, title: "Ben’s letter arrives. Neither plan replaces the other, so Alice keeps both." }
expect:
  - { text: Alice holds both plans, expect: alice holds 2 siblings }
  - always no violation
until: 12s
