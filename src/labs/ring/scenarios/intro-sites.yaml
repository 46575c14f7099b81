# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: ring
title: A copy at each site
question: Can a key be written when a whole data centre fails?
about: One of three example data centres fails. To enter your own Cassandra, choose More, then “Your own servers and sites”.
keywords: [multi-datacenter replication, rack awareness, NetworkTopologyStrategy, enter my own Cassandra cluster]
topic: data centres
seed: 1
fixedSeed: true
speed: 0.03
setup:
  sites: { Frankfurt: 2, Dublin: 2, Virginia: 2 }
  roundTrips: { Frankfurt - Dublin: 24ms, Dublin - Virginia: 70ms, Frankfurt - Virginia: 90ms }
  config: { n: 3, r: 2, w: 2, tokens: 16, versions: lastWrite, routing: beside }
ending: free-play

beats:
  - run:
      script:
        - { at: 0ms, do: { write: mango = 1kg, via: n1, as: near } }
    at: 8ms
    tell: Servers in one data centre can fail together, so Ada’s write goes to one server at each site.
    say: Each cable shows an example round trip, the time for a message and its answer.

  - when: near was written
    delay: 5ms
    tell: With W = 2, the write is saved as soon as two of its three copies are confirmed.
    say: So Ada waited for one round trip to Dublin. Virginia’s copy is still on its way.
    check: [n5 holds no mango, n6 holds no mango]
    next: Switch Dublin off
    after: { crash: Dublin }

  - at: 100ms
    ask: Dublin is down. What happens to Ada’s next write?
    choices: [It fails, It takes longer, It is as quick as before]
    answer: It takes longer
    notes: Ask where the second copy can go.
    next: Let Ada write
    after: { write: mango = 2kg, via: n1, as: far }

  - when: far was written
    reveal: Two copies are left, so writes go on. But each now waits for Virginia.
    next: Write with W = 1
    after: [{ configure: { w: 1 } }, { write: mango = 3kg, via: n1, as: quick }]

  - when: quick was written
    delay: 15ms
    tell: With W = 1, Ada waits for no other site. But so far, only Frankfurt has her write.
    say: If that site is destroyed and no copy gets through, a saved write is lost.
    check: [n5 holds mango = 2kg or n6 holds mango = 2kg]

expect:
  - near was written within 35ms
  - not (far was written within 190ms)
  - quick was written within 210ms
  - always no violation
until: 3s
