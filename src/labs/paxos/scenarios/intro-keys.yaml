format: 1
lab: paxos
title: One name, two claims
about: Ann and Bob claim the same username through different servers. The key runs its own Paxos, and only one insert is applied.
question: Two people sign up with the same username. Who gets it?
topic: keys
seed: 1
fixedSeed: true
servers: 3
speed: 0.027
setup: { config: { mode: keys, backoff: 45ms }, network: { latency: 12ms }, disk: { sync: 1ms } }
script:
  - at: 0ms
    title: Ann asks server n1 for the username “neo”.
    do: { insertIfAbsent: neo = ann, via: n1, as: ann }
  - { at: 34ms, do: { insertIfAbsent: neo = bob, via: n2, as: bob } }
  - at: 45ms
    title: Ann and Bob both want “neo”. Ann asked first, and is one step ahead.
    say: Server n1 carries her flag through four steps. At each one, 2 of the 3 servers must say yes.
    why: >-
      Checking that a name is free and then saving it is not enough: two servers could both see “free”. So the servers run Paxos for this one name, or key. In the database Cassandra, the four steps are called prepare, read, propose and commit.
    pause: true
    next: Let Bob start
  - at: 47ms
    title: Bob’s server starts a newer round, and asks for promises too.
  - at: 90ms
    title: The servers have promised Bob’s newer round, so they refuse to vote for Ann.
    say: Ann had no votes yet, so a newer round could block her. Asking first is no guarantee.
    why: >-
      A promise says “I will not vote in an older round”. Ann saw that the name was free, but Bob’s round 2 began before she asked for votes. What she saw may soon be out of date, so the servers refuse her. Paxos picks one winner, not always the first to ask.
    pause: true
    next: Let Bob get his votes
  - at: 97ms
    title: Bob’s server asks for votes.
  - at: 114ms
    title: The servers voted for Bob. “neo” is reserved for him, but not yet saved.
    say: "Try this: crash Bob’s server, n2, before step 4. Can Ann get the name after all?"
    why: >-
      No newer round began while Bob was running, so his promises held and the servers voted for him. The votes are on their disks. His server has not counted them yet, and nobody has saved the name. Meanwhile Ann’s server waits for a short random time before it tries again.
    pause: true
    button: Crash n2
  - when: bob succeeded and ann was declined
    title: Bob gets “neo”. On her next try, Ann finds it taken.
answers:
  - after: { crash: n2 }
    when: ann was declined
    delay: 2ms
    title: "No: Ann’s next round found the votes for Bob, and saved the name for him."
    say: Votes survive a crash. Databases such as Cassandra run one Paxos like this for each name, or key.
    why: >-
      The promises in round 3 reported the votes for Bob. As with the flag, Ann’s server had to finish that claim first. Then it tried her own in round 4, and found the name taken. Bob owns it, although he got no answer: after a crash, a client must check what happened.
expect:
  - bob succeeded and ann was declined
  - always no violation
until: 2s
