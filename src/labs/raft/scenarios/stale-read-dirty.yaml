# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: "A stale read: asking whoever is near"
question: Can a read be stale if the leader, by mistake, answers without checking?
conclusion: "Yes: with this mistake, a replaced leader answers 5 after 7 was saved. A correct leader first asks a majority whether it still leads."
cause: { shown: true }
evidence:
  - { label: "Without checking: n5 answers 5", at: 930ms, stage: { picture: reads, hide: [countdowns] } }
  - label: "Checking first: n5 cannot answer"
    at: 1100ms
    stage: { picture: reads, show: [check], hide: [countdowns] }
    run:
      setup: { mistakes: [], config: { readMode: readIndex } }
      script:
        - { at: 0ms }
        - { when: there is a leader and entry 1 is committed everywhere, do: { write: x = 5, via: leader, as: first } }
        - { when: key x is 5 everywhere, delay: 40ms, do: { isolate: leader } }
        - { when: there is a stale leader, delay: 60ms, do: { write: x = 7, via: leader, as: second } }
        - { when: second succeeded, delay: 20ms, do: { read: x, via: stale, as: read } }
      expect: [second succeeded within 930ms, read is unknown, always not read succeeded]
about: A replaced leader answers a read from its own data, without asking a majority (ReadIndex), and returns an old value.
keywords: [serializable or linearizable read, local read from the FSM, VerifyLeader, consistent mode, partitioned leader returns old data, why reads need a quorum]
topic: clients
listed: 4
seed: 1
servers: 5
stage: { picture: logs, hide: [countdowns] }
setup:
  mistakes: [dirtyReads]

script:
  - at: 0ms
    title: These servers answer reads without asking anybody.
    say: That is a planted mistake.

  - when: there is a leader and entry 1 is committed everywhere
    title: A client writes x = 5.
    do: { write: x = 5, via: leader, as: first }

  - when: key x is 5 everywhere
    delay: 40ms
    title: The leader is cut off, together with its client.
    say: The other four elect a new leader.
    do: { isolate: leader }

  - when: there is a stale leader
    delay: 60ms
    title: Another client writes x = 7 to the new leader.
    say: The old leader does not know that it was replaced.
    do: { write: x = 7, via: leader, as: second }

  - when: second succeeded
    delay: 20ms
    shownAfter: 14ms
    title: x = 7 is saved. Now the first client reads x.
    say: It asks the old leader.
    do: { read: x, via: stale, as: read }

  - when: read returned 5
    title: The old leader answers 5, which is out of date.

captions:
  - at: end
    title: A leader that checks first reaches no majority, and gives no old answer.
expect:
  - { text: The write succeeds, expect: second succeeded }
  - { text: A read that begins after it returns the old value, expect: read returned 5 }
  - { text: The check sees it, expect: violation of "Fresh Reads" and violation of Linearizability }
until: 3s
