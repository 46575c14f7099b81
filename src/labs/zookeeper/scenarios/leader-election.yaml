# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: Services elect a leader
topic: locks
seed: 1
about: Each service creates an ephemeral sequential znode, and the lowest number leads. The leader’s process is killed, and the next in line takes over.
speed: 1
setup: { config: { recipe: elect, clients: 4 } }
script:
  - { at: 3s, title: "c2 leaves the line, so c3 now watches c1.", say: A watch event is no promotion. c3 must list the znodes again., do: { closeSession: c2 } }
  - { at: 4s, title: The leader c1 is killed., say: "Its connection closes at once, but its session still runs out.", do: { kill: c1 } }
  - { when: c3 holds /election, title: "c1’s session has expired, and c3 has the lowest number now.", say: "c4 was never woken." }
expect: [c1 holds /election, c3 holds /election, always not 2 clients hold /election, always c4 got 0 events]
until: 14s
