format: 1
lab: paxos
title: One name, two claims
about: Ann and Bob claim the same username through different servers. The key runs its own Paxos, and Bob’s claim wins although his server crashes.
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
    say: Server n1 carries her flag through four steps. At each one, a majority (2 of 3 servers) must say yes.
    why: >-
      Checking that a name is free and then saving it is not enough: two servers could both see “free”. So the servers run Paxos for this one name, or key. In the database Cassandra, the four steps are called prepare, read, propose and commit.
    pause: true
    next: Let Bob start
  - at: 47ms
    title: Bob’s server starts a newer round, and asks for promises too.
  - at: 90ms
    title: The servers promised Bob’s newer round, so they refuse Ann.
    say: No majority had voted for Ann, so a newer round could block her. Asking first is no guarantee.
    why: >-
      A promise says “I will not vote in an older round”. Ann saw that the name was free, but Bob’s round 2 began before she asked for votes. What she saw may soon be out of date, so the servers refuse her. Paxos picks one winner, not always the first to ask.
    pause: true
    next: Let Bob go on
  - at: 97ms
    title: Bob’s server asks for votes.
  - at: 114ms
    title: The servers voted for Bob. That reserves “neo” for him.
    say: Step 4 would make it official. But what if Bob’s server crashes before that?
    why: >-
      No newer round began while Bob was running, so his promises held and the servers voted for him. The votes are on their disks. His server has not counted them yet, and nobody has saved the name. Meanwhile Ann’s server waits for a short random time before it tries again.
    pause: true
    next: Crash Bob’s server
  - at: 115ms
    title: Bob’s server crashes. Ann’s server tries again, in round 3.
    do: { crash: n2 }
  - at: 158ms
    title: Ann’s server hears of the votes for Bob, so it must take up his flag.
    say: "A newer round can block a claim, but not once a majority has voted. Try this: restart n2. Who gets “neo”?"
    why: >-
      Round 3 began with promises, and each promise reports that server’s last vote. They reported votes for Bob, so his claim may already have won. As with the flag’s colour, n1 must finish that claim before it may try Ann’s.
    pause: true
    button: Restart n2
answers:
  - after: { restart: n2 }
    meanwhile: n1 saves the name for Bob, with or without n2. Then it retries for Ann.
    when: ann was declined
    delay: 2ms
    title: "Bob, though nobody has told him. Ann’s next round found it taken."
    say: One name, one owner, despite the crash. The database Cassandra does this for conditional writes.
    why: >-
      n1 finished Bob’s claim in round 3. Then it tried Ann’s in round 4, and the check found the name taken. Bob owns it, although his own server never answered: after a crash, a client must ask what happened. Writing only if a condition holds is called compare-and-set.
expect:
  - key neo is bob on n1 and ann was declined
  - always no violation
until: 2s
