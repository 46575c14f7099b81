# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: generals
title: Two traitors among four
about: |
  Four generals withstand one traitor, whatever it says. You have **two**. Make the loyal lieutenants decide differently.
  The run begins 100 ms before the commander speaks.
topic: generals
difficulty: easy
seed: 1
servers: 4
setup:
  network: { latency: 20ms, loss: 0 }
  config: { problem: oral }
challenge:
  goal: { text: The loyal lieutenants disagree, expect: the loyal lieutenants disagree }
  tools: { act: 4 }
  why: The commander splits the two loyal lieutenants, and the second traitor confirms a different order to each. Two traitors take seven generals.
  hints:
    - With a loyal commander two lieutenants are left, or one. Make the commander a traitor.
    - Two loyal lieutenants hear the same of each other. The other traitor must tell them different things.
until: 1s
