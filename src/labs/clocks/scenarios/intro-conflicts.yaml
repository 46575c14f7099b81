# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: A fast clock wins
about: The plan with the highest timestamp wins. When Ben’s clock is 20 s fast, his plan beats a later one.
question: Two friends change the same plan. Can a clock pick the newer one?
topic: order
seed: 1
servers: 2
speed: 2.2
setup:
  config: { plan: none, keep: lastWrite, stamp: wall, sync: none, maxOffset: 60s, patience: 20s }
  clocks: { offset: 0ms }
  network: { latency: 2s }
script:
  - at: 0s
    title: Alice and Ben pick a day for dinner, by letter.
    say: Each stamps a plan with the time on their own clock.
    do: { decide: Monday, by: ben }
  - { at: 500ms, do: { tell: alice, by: ben } }
  - { at: 4s, do: { decide: Tuesday, by: alice } }
  - { at: 4500ms, do: { tell: ben, by: alice } }
  - at: 9s
    title: Each plan is stamped with the time, and both keep the later stamp.
    say: This rule is called last write wins. It works here because the two clocks agree.
    pause: true
    next: Make Ben’s clock fast
    why: "Alice and Ben each keep their own copy of the plan, like two servers of a database. When two plans meet, each friend keeps the one with the higher timestamp. Both apply the same rule, so both end up with the same day. Cassandra settles conflicts in this way."
  - { at: 9200ms, title: Ben’s clock jumps 20 seconds ahead. He proposes Friday., do: { clock: ben +20s } }
  - { at: 10s, do: { decide: Friday, by: ben } }
  - { at: 10500ms, do: { tell: alice, by: ben } }
  - at: 15s
    title: Ben’s clock is 20 seconds fast, so Friday is stamped in the future.
    say: Friday really is the newest plan, so nothing looks wrong yet.
    pause: true
    next: Alice proposes Sunday
    why: "Ben proposed Friday at 12:00:12, but his clock showed 12:00:32. Nobody can tell from the stamp that it is wrong. Until Alice’s clock reaches 12:00:32, every plan that she makes will look older than Friday. Such a difference between clocks is called clock skew."
  - { at: 15200ms, title: "Alice has seen Friday, and proposes Sunday instead.", say: Each calendar keeps only the plan with the higher stamp., do: { decide: Sunday, by: alice, as: last } }
  - { at: 15400ms, do: { tell: ben, by: alice } }
  - at: 19500ms
    title: Sunday is newer but stamped lower, so even Alice keeps Friday.
    say: "Nobody gets an error. Try this: switch to Lamport, to stamp the same plans with step numbers."
    pause: true
    button: Lamport
    why: "Alice proposed Sunday five seconds after Ben proposed Friday. But her correct clock stamped it 12:00:17, and Friday carries 12:00:32. The rule compares only the stamps, so even her own calendar keeps Friday. She gets no error message."
expect:
  - { text: Alice’s decision is acknowledged, expect: last succeeded }
  - { text: Alice still holds Friday, expect: alice holds only Friday, after: 19s }
  - always no violation
until: 30s
