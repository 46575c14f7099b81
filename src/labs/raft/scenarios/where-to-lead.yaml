# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: The best site for the leader
question: Where should the leader be?
conclusion: Near its clients, and near enough servers for a majority. Moving it from Virginia to Dublin costs Cleo about 20 ms, and saves Ada and Ben over 100 ms each.
evidence:
  - { label: "Leader in Virginia: 76 to 165 ms", at: 590ms }
  - { label: "Leader in Dublin: 27 to 97 ms", at: 1150ms }
about: A client at each of three sites writes, before and after the leader moves. The round trips are examples.
keywords: [best leader location, preferred leader, which site should lead, place the leader, pin the leader]
topic: data centres
listed: 41
seed: 1
stage: { hide: [terms, countdowns, votes] }
setup:
  sites: { Frankfurt: 2, Dublin: 2, Virginia: 1 }
  roundTrips: { Frankfurt - Dublin: 24ms, Dublin - Virginia: 70ms, Frankfurt - Virginia: 90ms }
  leaderIn: Virginia

script:
  - at: 0ms
    title: Five servers at three sites are about to elect a leader.
    say: The times on the cables are example round trips.

  - at: 300ms
    title: The leader is in Virginia, and a client at each site writes.
    say: Each write travels to the leader, which then waits 70 ms for a majority.
    do:
      - { write: x = 1, client: Frankfurt, via: leader }
      - { write: y = 1, client: Dublin, via: leader }
      - { write: z = 1, client: Virginia, via: leader }

  - at: 600ms
    title: The leader hands over to Dublin.
    say: An operator must ask for that, because elections ignore where the clients are.
    do: { transfer: Dublin }

  - at: 1s
    title: All three write again.
    say: A majority is now only 24 ms from the leader.
    do:
      - { write: x = 2, client: Frankfurt, via: leader }
      - { write: y = 2, client: Dublin, via: leader }
      - { write: z = 2, client: Virginia, via: leader }

expect:
  - text: With the leader in Virginia, only Cleo waits less than 140 ms
    expect: c3#1 succeeded within 385ms and not (c1#1 succeeded or c2#1 succeeded within 440ms)
  - text: With the leader in Dublin, Ada and Ben wait less than 60 ms
    expect: leader is in Dublin and c1#2 succeeded and c2#2 succeeded within 1060ms
  - text: Cleo then waits 94 to 105 ms
    expect: c3#2 succeeded within 1105ms and not (c3#2 succeeded within 1094ms)
  - always no violation
until: 2s
