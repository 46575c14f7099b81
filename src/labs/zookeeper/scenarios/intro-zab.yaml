# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: A leader orders the writes
topic: Zab
seed: 1
about: Three servers elect a leader, agree on an epoch, and commit a write once two of them have it on disk.
question: Does a write survive the loss of its leader?
speed: 0.15
setup: { config: { topic: zab, clients: 1 } }
script:
  - { at: 0s, title: Three servers vote for a leader., say: "All logs are empty, so the highest id wins." }
  - { when: there is a leader, title: n3 leads epoch 1., say: An epoch is one leader’s time in office. n3 numbers each write and proposes it. }
  - when: all clients are connected
    title: n2 goes down, and c1 writes /a.
    say: n1 and n3 are still a majority.
    do: [{ kill: n2 }, { create: /a = 1, client: c1, as: write }]
  - when: /a exists on n3
    delay: 12ms
    title: A majority has /a, so n3 committed it. n2 was down and missed it.
    say: "n2 is just restarting. Try this: kill the leader before n2 catches up. Does /a survive?"
    do: { restart: n2 }
    pause: true
answers:
  - after: { kill: n3 }
    when: n1 leads epoch 2
    delay: 60ms
    title: Yes. n1 won because its log was newer, and n2 has copied /a from it.
    say: "Every majority includes a server that has /a, and the newest log wins. Try this: restart n3."
  - after: [{ kill: n3 }, { restart: n3 }]
    when: n3 serves
    delay: 30ms
    title: n3 returns as a follower of epoch 2.
    say: It finds a working leader, so there is no new election.
expect: [n3 leads epoch 1, write succeeded, /a exists everywhere]
until: 2s
