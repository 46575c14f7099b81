# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: ping
title: Are you there?
about: Each server pings the next one and counts the answers.
question: How does one server know that another is alive?
topic: basics
seed: 1
servers: 3
speed: 0.12
setup:
  config: { interval: 300ms }
  network: { loss: 0, duplication: 0, latency: { uniform: [70ms, 90ms] } }

script:
  - at: 0ms
    title: Each server sends a ping to the next one and waits for its pong.
    say: A pong within 200 ms counts as an answer.

  - when: a1 has counted 1 answers
    delay: 180ms
    pause: true
    title: a1 knows that a2 is there only because a2 answers.
    say: "Try this: click a2 and crash it. How does a1 find out?"

answers:
  - after: { crash: a2 }
    when: a1 has missed 1 answers
    title: Nobody tells a1. It only notices that no pong came within 200 ms.
    say: A slow network would look the same, so a1 can suspect a2 but never know.

expect:
  - a1 has counted 2 answers
  - always no violation

until: 3s
