format: 1
lab: paxos
title: One name, two claims
about: Ann and Bob claim the same username through different servers. The key runs its own Paxos, and only one insert is applied.
question: Two people sign up with the same username. Who gets it?
topic: keys
seed: 1
fixedSeed: true
servers: 3
speed: 0.02
setup: { config: { mode: keys }, network: { latency: 12ms }, disk: { sync: 1ms } }
script:
  - at: 0ms
    title: Ann asks server n1 for the username “neo”.
    do: { insertIfAbsent: neo = ann, via: n1, as: ann }
  - { at: 34ms, do: { insertIfAbsent: neo = bob, via: n2, as: bob } }
  - at: 45ms
    title: Ann and Bob both want “neo”. Ann asked first, and is one step ahead.
    say: Her server, n1, must pass four steps for her. Each needs a yes from two of the three servers.
    pause: true
    next: Let Bob start
  - at: 47ms
    title: Bob’s server starts a newer round, and asks for promises too.
  - at: 90ms
    title: The servers now promise to follow Bob, so they refuse to vote for Ann.
    say: Each attempt is a numbered round, and a newer round cancels older ones. Ann must start again.
    pause: true
    next: Finish the race
  - at: 97ms
    title: Bob gets the votes, while Ann starts again.
  - when: bob succeeded and ann was declined
    delay: 2ms
    title: Bob gets “neo”. On her second try, Ann finds it taken.
    say: "Try this: let Eve claim it, in the newest round of all. Can she take it from Bob?"
    pause: true
    button: Let Eve claim “neo”
answers:
  - after: { insertIfAbsent: neo = eve, via: n3, client: c3 }
    when: c3#1 was declined
    title: "No: Eve gets the promises, but step 2 finds that “neo” is Bob’s."
    say: A newer round only decides who goes next. It cannot undo a name that is saved.
expect:
  - bob succeeded and ann was declined
  - always no violation
until: 2s
