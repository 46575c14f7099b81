# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: Five servers at three sites
question: Do writes go on when a whole data centre fails?
about: One of three example data centres fails. To enter your own etcd, choose More, then “Your own servers and sites”.
keywords: [multi-region cluster, disaster recovery, name my own servers and data centres, rename servers, custom names and distances, my own topology, set up my own cluster, enter my own etcd cluster, what can I afford to lose, data centres]
topic: data centres
seed: 1
fixedSeed: true
speed: 0.03
setup:
  sites: { Frankfurt: 2, Dublin: 2, Virginia: 1 }
  roundTrips: { Frankfurt - Dublin: 24ms, Dublin - Virginia: 70ms, Frankfurt - Virginia: 90ms }
  leaderIn: Frankfurt
ending: free-play

beats:
  - at: 200ms
    tell: Servers in one data centre can fail together, so these five stand at three sites.
    say: Each cable shows an example **round trip**, the time for a message and its answer.
    check: [n1 is leader]
    next: Let Ada write
    after: { write: x = 1, via: n1, as: near }

  - when: near succeeded
    delay: 6ms
    tell: A write needs three of the five servers, and Frankfurt has only two.
    say: So Ada waited for one round trip to Dublin. She did not wait for Virginia.
    check: [not n5 holds 2 entries]
    next: Switch Dublin off
    after: { crash: Dublin }

  - delay: 2ms
    stage: { hide: [needs] }
    ask: Dublin is down. What happens to Ada’s next write?
    choices:
      - { text: It fails, when: far is unknown }
      - { text: It is as quick as before, when: 2 of the last 2 operations took less than 35 ms }
      - { text: It takes longer, when: far succeeded and not 1 of the last 1 operations took less than 90 ms }
    answer: It takes longer
    notes: Ask where the third copy can go.
    next: Let Ada write
    after: { write: x = 2, via: n1, as: far }

  - when: far succeeded
    stage: { show: [needs] }
    reveal: Three servers are left, so writes go on. But each now waits for Virginia.
    say: Any two of these sites have a **majority**. Try switching Dublin on again, and then the leader’s site off.

expect:
  - far succeeded
  - always no violation
until: 3s
