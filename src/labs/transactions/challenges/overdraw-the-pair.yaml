# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: transactions
title: Overdraw the pair
about: |
  Accounts x and y must not be below zero together, and the database checks that on every write. The level is
  **repeatable read**. Click the statements in an order that breaks the rule.
topic: isolation
difficulty: medium
seed: 1
setup:
  config:
    level: repeatable read
    trigger: true
    rows: x = 50, y = 50
    plan: 'T1: begin; write y = -40; commit | T2: begin; write x = -40; commit'
challenge:
  goal: { text: Bring x + y below zero, expect: x + y is below 0 }
  tools: { ask: 12 }
  why: Each check saw only its own snapshot, and the sessions wrote different rows, so neither was stopped. This is **write skew**. Serializable would abort one of them.
  hints:
    - One after the other, the second session is refused. What does the check see?
    - It sees what its transaction sees, and that is a **snapshot**.
    - Let both sessions write before either commits.
until: 60s
