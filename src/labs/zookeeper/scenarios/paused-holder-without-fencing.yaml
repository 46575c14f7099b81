# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: Two writers
topic: locks
seed: 1
about: The same pause, but the store does not check fencing tokens. Two clients write under one lock.
speed: 1.5
setup: { mistakes: [noFencing] }
script:
  - { at: 2500ms, title: c1 pauses while it holds the lock., do: { pause: c1 } }
  - { when: 2 clients hold /lock, title: c1’s session has expired and c2 holds the lock. c1 still believes that it does. }
  - { at: 14500ms, title: c1 resumes and writes., do: { resume: c1 } }
expect: [violation of "One Writer"]
until: 17s
