format: 1
lab: workbench
title: "Exercise 1: Echo"
about: The first exercise, with three idle servers. Finish the program, and run its tests.
topic: basics
seed: 1
servers: 3
setup: { config: { exercise: echo } }
script:
  - at: 10ms
    title: Write the program that every server runs, and test it against crashes.
    say: "Try this: add reply(m, { echo: m.echo }) on line 4, then run the tests."
    pause: true
expect:
  - always no violation
until: 1s
