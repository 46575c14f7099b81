format: 1
lab: workbench
title: "Exercise 1: Echo"
about: The first exercise, with one request to an example server. Finish the program, and run its tests.
topic: basics
seed: 1
servers: 1
speed: 0.1
setup: { config: { exercise: echo }, network: { latency: 100ms } }
script:
  - at: 1ms
    title: A client sends 7 to an example server.
    do: { ask: echo echo=7, client: c0 }
  - at: 145ms
    title: The example server sends 7 back. Can your program do the same?
    say: "Type reply(m, { echo: m.echo }) on the empty line 4, then click “Run tests”."
    pause: true
expect:
  - always no violation
until: 1s
