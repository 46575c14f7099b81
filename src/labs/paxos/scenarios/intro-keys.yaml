format: 1
lab: paxos
title: One name, two claims
about: Ann and Bob claim the same username through different servers. The key runs its own Paxos, and only one insert is applied.
question: Two people sign up with the same username. Who gets it?
topic: keys
seed: 1
fixedSeed: true
servers: 3
speed: 0.024
setup: { config: { mode: keys }, network: { latency: 12ms }, disk: { sync: 1ms } }
script:
  - at: 0ms
    title: Ann asks server n1 for the username “neo”.
    do: { insertIfAbsent: neo = ann, via: n1, as: ann }
  - { at: 34ms, do: { insertIfAbsent: neo = bob, via: n2, as: bob } }
  - at: 45ms
    title: Ann and Bob both want “neo”. Ann asked first, and is one step ahead.
    say: Her server, n1, must pass four steps for her. Each needs a yes from two of the three servers.
    why: >-
      Checking that a name is free and then saving it is not enough: two servers could both see “free”. So the servers run Paxos for this one name, or key. In the database Cassandra, the four steps are called prepare, read, propose and commit.
    pause: true
    next: Let Bob start
  - at: 47ms
    title: Bob’s server starts a newer round, and asks for promises too.
  - at: 90ms
    title: The servers now promise to follow Bob, so they refuse to vote for Ann.
    say: Each attempt is a numbered round, and a newer round cancels older ones. Ann must start again.
    why: >-
      A promise says “I will not vote in an older round”. Ann saw that the name was free, but Bob’s round 2 began before she asked for votes. What she saw may soon be out of date, so the servers refuse her. Paxos picks one winner, not always the first to ask.
    pause: true
    next: Let Bob finish
  - at: 97ms
    title: The servers vote for Bob, and then save his name.
  - when: bob succeeded
    delay: 2ms
    title: Bob passed all four steps, so “neo” is his.
    say: Ann does not know that yet. Her server is about to try again, in a newer round than Bob’s.
    why: >-
      No newer round began while Bob was running, so his promises held. A majority voted for him, which reserved the name. His server then told all three to save it. Ann’s server waits for a random time before it retries, so that the two do not block each other for ever.
    pause: true
    next: Let Ann try again
  - at: 176ms
    title: Ann starts round 3, and gets the promises.
  - when: bob succeeded and ann was declined
    delay: 2ms
    title: "Ann’s second try stops at step 2: the name is taken."
    say: "Try this: let Eve claim it, in the newest round of all. Can she take it from Bob?"
    why: >-
      Ann’s new round got its promises, but then she had to check the name again. Any two of the three servers include one that has saved it for Bob. So her request changes nothing, and she is told who has the name.
    pause: true
    button: Let Eve claim “neo”
answers:
  - after: { insertIfAbsent: neo = eve, via: n3, client: c3 }
    when: c3#1 was declined
    title: "No: Eve gets the promises, but step 2 finds that “neo” is Bob’s."
    say: A newer round cannot undo a saved name. The database Cassandra runs such a Paxos for each key.
    why: >-
      Promises only decide whose turn it is. Every turn must check the name before it may ask for votes, and the check always finds Bob. Writing only if a condition holds is called compare-and-set; Cassandra calls it a lightweight transaction.
expect:
  - bob succeeded and ann was declined
  - always no violation
until: 2s
