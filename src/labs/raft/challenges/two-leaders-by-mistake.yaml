# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: Two leaders in one term, by mistake
about: |
  Make two servers lead the same term. You may switch on **one mistake** and let two timers expire, but not crash or cut.
topic: elections
difficulty: easy
seed: 1
servers: 5
challenge:
  goal: { text: Two servers lead the same term, expect: violation of "Election Safety" }
  tools: { mistake: 1, timer: 2 }
  why: >-
    Two majorities always share a server. If that server votes twice in one term, both candidates win. **One vote
    per term** is the rule that prevents it.
  hints:
    - Two candidates of one term want five votes between them, and need six.
    - Which mistake makes a server give two? Then let two timers expire at the same instant.
until: 30s
