format: 1
lab: paxos
title: One name, two claims
about: Ann and Bob insert the same name through different servers. The key runs its own Paxos, and only one insert is applied.
topic: keys
seed: 1
fixedSeed: true
servers: 3
speed: 0.025
setup: { config: { mode: keys }, network: { latency: 12ms }, disk: { sync: 1ms } }
script:
  - at: 0ms
    title: Ann and Bob both want the same name. There is no leader.
    say: Each asks another server to insert it if it is absent. The key runs its own Paxos.
    do: { insertIfAbsent: name = ann, via: n1, as: ann }
  - { at: 6ms, do: { insertIfAbsent: name = bob, via: n2, as: bob } }
  - at: 48ms
    title: Bob’s ballot is higher, so the replicas will refuse Ann’s proposal.
    say: "A conditional write takes four round trips: prepare, read, propose, commit."
  - when: key name is bob on n2
    delay: 7ms
    title: Bob’s insert wins. Ann will be told that the name is taken.
    say: "Try this: insert the name yourself. What are you told?"
    pause: true
expect:
  - bob succeeded and ann was declined
  - always no violation
until: 2s
