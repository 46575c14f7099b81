# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: Two plans for one dinner
about: Four friends pick a day by sending messages. Two of them decide without knowing of each other, and vector clocks show it.
topic: order
seed: 1
servers: 4
speed: 0.1
script:
  - { at: 0ms, title: Four friends pick a day for dinner., say: "Each line is a friend. An arrow is a message." }
  - { at: 150ms, title: "Ben prefers Tuesday, and tells only Dave.", say: "Ben knew of Wednesday, so it happened before." }
  - { at: 350ms, title: Cathy has not heard of Tuesday. She proposes Thursday., say: "Her vector counts the events that she knows of." }
  - at: 410ms
    title: "Cathy’s Thursday and Dave’s Tuesday are concurrent: neither knew of the other."
    say: "A3 means “knows of 3 events of Alice”. Try this: switch to Lamport. Can you still tell?"
    pause: true
expect:
  - { text: Dave holds both plans, expect: dave holds 2 siblings }
  - always no violation
until: 700ms
