# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: Membership changes
course:
  chapter: "Consensus: Raft"
  order: 350
  minutes: 8
  question: How do servers join and leave safely?
  keywords: [reconfiguration, joint consensus, learner]
about: Configurations are entries of the log. A server catches up before it votes, and a leader removes itself.
topic: membership
seed: 1
servers: 4
setup:
  config: { electionTimeoutMin: 8s, electionTimeoutMax: 16s, initialVoters: 3, maxEntriesPerMessage: 4 }

steps:
  - title: Three voters, and a fourth beside them
    words: |
      The **configuration** says who counts for a **majority**: here n1, n2 and n3, but not n4. If servers disagreed
      about it, two leaders could win. So it changes through the log.
    notes: |
      Point at n4, which runs and is sent nothing. Ask who decides how many make a majority; “the leader” is the trap,
      for then who would elect it?
    highlight: [n4]
    speed: 0.2
    offer: Let n1 lead, and clients write
    do: { timeout: n1 }
    then:
      - when: n1 is leader
        delay: 50ms
        do: { workload: { rate: 60, readShare: 0 } }

  - when: entry 20 is committed
    title: A log to catch up with
    words: |
      The logs are twenty entries long, and n4 has none. If it voted now, one crash would stop all writes until it had
      caught up.
    notes: |
      Ask what would happen if n4 voted at once and n3 crashed: a majority of four is three, n4 holds nothing yet, and
      writes would wait until it has the whole log (thesis §4.2.1).
    highlight: [n4]
    speed: 0.2
    offer: Let n4 ask to join
    do:
      - workload: "off"
      - askToJoin: n4
    questions:
      - ask: What will n4 be first?
        choices:
          - { text: A voter at once, when: n4 is a voter }
          - { text: A learner without a vote, when: n4 is a learner }
        why: It gets the log and has no vote until it has caught up.

  - when: n4 is a learner or n4 is a voter
    title: A learner
    words: |
      n1 has logged n4 as a **learner**, which receives the log but has no vote. A configuration takes effect as soon
      as it is **in a server’s log**, even before it is committed.
    notes: |
      Point at the entry *+n4 (learner)* in the log of n1 alone: it is not committed, and it counts already. Other
      entries take effect when they are committed, this kind when it is in the log; that is the question which comes
      most often.
    highlight: [n4]
    speed: 0.1

  - when: n4 is a voter and the configuration is settled
    delay: 80ms
    title: Four voters
    words: |
      n4 has caught up, so n1 logged one more configuration that makes it a voter. Do four servers survive more
      crashes than three?
    notes: |
      Point at the two entries by which n4 came in, first as a learner and then as a voter. Ask for the majority of four
      before anybody reads on; many say two.
    highlight: [n4]
    speed: 0.1
    offer: Crash n2 and n3, and write x = 5
    do:
      - crash: n2
      - crash: n3
      - { write: x = 5, via: n1, as: write }
    questions:
      - ask: Two of four are up. Will the write be committed?
        when: write succeeded
        why: A majority of four is three. Four servers survive one crash, as three do.

  - delay: 400ms
    title: A fourth voter adds no fault tolerance
    words: |
      `x = 5` stays dashed: two of four are no majority. Three servers survive one crash, four also one, and five two.
      That is why clusters have odd sizes.
    notes: |
      Point at the last entry, dashed, in the logs of n1 and n4: two of four. Let the room fill in the table: 3 servers
      survive 1 crash, 4 survive 1, 5 survive 2.
    highlight: [n2, n3]
    speed: 0.1
    offer: Restart n2 and n3
    do:
      - restart: n2
      - restart: n3

  - when: 4 servers are up and all logs agree
    delay: 100ms
    title: The leader has to go
    words: |
      Now n1, the leader, is to be retired. It can log a configuration without itself, and must then wait for a
      majority of the *others*.
    notes: |
      Point at the earlier write, committed meanwhile. Then ask what a leader should do with its own vote while it
      removes itself: it leads a group to which it no longer belongs, and does not count itself (thesis §4.2.2).
    highlight: [n1]
    speed: 0.1
    offer: Remove n1
    do: { removeServer: n1 }
    then:
      - when: not n1 thinks it leads
        delay: 60ms
        do: { campaign: n2 }
    questions:
      - ask: Will n1 carry out its own removal?
        when: n1 is no member
        why: It counts a majority in which it has no part itself, and steps down when that has committed the entry.

  - when: n2 is leader and not n1 thinks it leads
    delay: 120ms
    title: Removed by itself
    words: |
      n1 stepped down once its removal was committed, and n2 leads. Changing one server at a time keeps old and new
      majorities overlapping. Larger changes need **joint consensus**: a majority of both.
    notes: |
      Point at n1, no member any more. Ask why one server at a time is safe: each majority of the old and each of the
      new configuration share a server. The method had a hole that was found in 2015; it is on the next step’s list.
    highlight: [n1, leader]

  - delay: 1ms
    title: What to read
    words: |
      - Ongaro’s [thesis](https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf) (2014), chapter 4: one server at a time,
        learners in §4.2.1, a leader that removes itself in §4.2.2, joint consensus in §4.3.
      - Ongaro, [Bug in single-server membership changes](https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E) (2015): why a new
        leader must commit something of its own term before it changes the configuration.

      **Try on your own:** the scenario *Three to another three* replaces all servers at once by joint consensus, and
      *The bug of 2015* plays what the second text is about. Then *Raft in practice*.
    notes: |
      The hole is a good exercise: two leaders, each with a change of one server, and two majorities that share nobody.
      Let the room look for it on paper, then open the scenario *The bug of 2015*.

recap:
  - >-
    The **configuration** is a log entry. It takes effect as soon as a server has it in its log.
  - >-
    Adding or removing **one server at a time** is safe, because any old majority and any new majority overlap.
  - >-
    **Joint consensus** allows larger changes: decisions need a majority of the old and of the new servers.
  - >-
    A new server first catches up as a **learner**, without a vote.
  - >-
    An even number of voters survives no more crashes than the odd number below it.

expect:
  - always no violation
until: 12s
