# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: Rejoining with an empty disk
question: What if a server loses its disk and, by mistake, rejoins as if it had not?
conclusion: "With this mistake, a committed write can be lost: the new leader lacks x = 5. Remove such a server, and add it again as a new member."
cause: { shown: true }
evidence:
  - { label: "Before: n1 and n2 hold x = 5", at: 245.5ms }
  - { label: "n2 lost its disk, and elected n3", at: 326ms }
about: A server loses its data and rejoins under its old name. It helps to elect a leader that lacks a committed write.
keywords: [data directory deleted, wiped data dir, lost persistent volume, tocommit is out of range, log corrupted or truncated, rejoin with the same id, in-memory store, member has already been bootstrapped, amnesia]
topic: durability
listed: 25
seed: 1
servers: 3
stage: { picture: logs, hide: [applied, banners, countdowns] }
setup:
  mistakes: [emptyDisk]
  config: { electionTimeoutMin: 8s, electionTimeoutMax: 16s }

script:
  - at: 0ms
    title: A server that restarts here loses its disk, but keeps its right to vote.
    say: That is a planted mistake.
    do: { timeout: n1 }

  - when: n1 is leader and entry 1 is committed everywhere
    title: Ada writes x = 5 while n3 is cut off.
    say: n1 and n2 are a majority, so they can commit it.
    do:
      - cut: n3 | others
      - { write: x = 5, via: n1, as: write }

  - when: write succeeded and key x is 5 on n2
    shownAfter: 12ms
    title: n2 restarts with an empty disk, and n1 crashes.
    say: n3 is connected again, and asks for votes.
    do:
      - crash: n2
      - restart: n2
      - crash: n1
      - heal: all
      - timeout: n3

  - when: n3 is candidate
    delay: 80ms
    title: n2 has voted for n3, which lacks x = 5.
    say: With its old disk, n2 would have refused.
    do: { timeout: n3 }

  - when: n3 is leader
    title: n3 leads, and Ada’s saved write is lost.

expect:
  - { text: The client was told, expect: write succeeded }
  - { text: A leader lacks what was committed, expect: violation of "Leader Completeness" }
  - { text: The promise to the client is broken, expect: violation of "Kept Promises" }
until: 2s
