# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: A server that rejoins, with pre-vote
question: Does asking first (pre-vote) stop a returning server from unseating the leader?
conclusion: Yes, a server starts no election unless a majority says that it could win. So n2 returns in term 1 and disturbs nobody. Without pre-vote, its higher term unseats n1.
cause: { of: n2, at: 1732ms }
evidence:
  - label: "Without pre-vote: n2 unseats n1"
    at: 1790ms
    stage: { picture: timers, show: [terms], hide: [explanation] }
    run:
      setup: { config: { preVote: false } }
      expect: [{ expect: n1 is in term 7 and not there is a leader, after: 1790ms, within: 0ms }]
  - { label: "With pre-vote: n2 follows n1", at: 1790ms, stage: { picture: timers, show: [terms], hide: [explanation] } }
about: With pre-vote, an isolated follower does not raise its term, so the leader stays when it returns.
keywords: [enable PreVote, pre-candidate, avoid term inflation, flaky follower, rejoin without an election, stable leader]
topic: partitions
listed: 19
seed: 1
servers: 5
stage: { picture: logs, hide: [applied] }
setup:
  config: { preVote: true }

script:
  - at: 0ms
    shownAfter: 12ms
    title: These servers ask whether they could win before they start an election.
    say: That is called pre-vote. n1 asks first.
    do: { timeout: n1 }

  - when: there is a leader and entry 1 is committed everywhere
    title: n2 is cut off.
    say: It asks again and again, but nobody answers. So its election number, the term, stays at 1.
    do: { isolate: follower }

  - when: there is a leader and not nothing is cut
    delay: 1500ms
    title: The network heals.
    say: n2 hears the leader again, and follows it.
    do: { heal: all }

  - when: there is a leader and nothing is cut
    delay: 300ms
    title: Ada writes x = 5 to n1, which never stopped leading.
    do: { write: x = 5, via: leader, as: write }

expect:
  - { text: No second term begins, expect: always not some server has reached term 2 }
  - { text: The write succeeds everywhere, expect: write succeeded and key x is 5 everywhere }
  - always no violation
until: 4s
