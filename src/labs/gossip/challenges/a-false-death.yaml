# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: gossip
title: A false death by one stalled server
about: |
  Twelve healthy servers on a healthy network. **Stall one**: its timers run, what it sends goes out, and incoming messages wait unread.
  Make the cluster believe of some live server that it is dead. Lifeguard is off.
topic: failure detection
difficulty: easy
seed: 1
servers: 12
setup:
  config: { localHealth: false, dynamicSuspicion: false, buddySystem: false }
  network: { latency: { uniform: [1ms, 5ms] } }
challenge:
  goal: { text: A server that is up is believed dead by another, expect: 1 deaths were declared and some live server is believed dead }
  tools: { stall: 1 }
  why: >-
    The stalled server read no answers, so it suspected healthy servers, and it did not read their refutations
    either. A **failure detector** cannot tell whose fault a silence is.
  hints:
    - A server that reads no answers thinks that nobody answers.
    - A suspect has about four seconds. Give it time.
until: 40s
