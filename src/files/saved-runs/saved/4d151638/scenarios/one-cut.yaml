format: 1
title: "CAP: one cut, two stores"
about: The CAP theorem in one network partition. **Raft** (CP, like etcd) stops answering on the smaller side. The **ring** (AP, like Dynamo) answers everywhere, and some answers are stale.
keywords: [CAP theorem, CP or AP, partition tolerance, minority unavailable, strong or eventual consistency]
question: Can a store stay consistent and available in a partition?
conclusion: No, it must give up one of the two. On the smaller side, Raft gives Ada no answer, and the ring gives her a stale 1 after Ben wrote 2.
cause:
  why: "No message crosses the cut, so the smaller side cannot know whether x has changed on the other side. It can answer from its own copy and risk a stale value, as the ring does. Or it can give no answer, as Raft does."
evidence: 8900ms
listed: 1
topic: consistency and availability
seed: 1
servers: 5
sides:
  - name: Raft
    lab: raft
    setup: { config: { preVote: true, checkQuorum: true } }
  - name: Ring
    lab: ring
    setup: { config: { n: 5, r: 1, w: 1, sloppyQuorum: true, versions: siblings } }
script:
  - at: 1500ms
    title: Ben writes x = 0 to both stores.
    say: Raft waits for a majority, and the ring for just one copy.
    do: { write: x = 0, via: n3, client: c3 }
  - { at: 2000ms, do: { read: x, via: n1, client: c1, as: before } }
  - at: 2500ms
    title: The network is cut, and clients use both sides.
    say: Raft answers only on the side with a majority; the ring answers on both.
    do: { cut: n1 n2 | n3 n4 n5 }
  - { at: 3000ms, do: { write: x = 1, via: n1, client: c1, as: smallSide } }
  - { at: 4500ms, do: { read: x, via: n3, client: c3, as: largeSide } }
  - { at: 5500ms, do: { write: x = 2, via: n3, client: c3, as: second } }
  - { at: 6500ms, do: { read: x, via: n2, client: c2, as: old } }
  - at: 9000ms
    title: The network heals.
    say: In the ring, each side has accepted a different value.
    do: { heal: all }
  - { at: 13000ms, do: { read: x, via: n1, client: c1, as: healed } }
  - at: 14s
    title: Ada reads 2 from Raft, but both 1 and 2 from the ring.
expect:
  - before returned 0
  - second returned ok
  - largeSide returned 0
  - { expect: smallSide is unknown, in: Raft }
  - { expect: old is unknown, in: Raft }
  - { expect: healed returned 2, in: Raft }
  - { expect: history keeps linearizable, in: Raft }
  - { expect: smallSide returned ok, in: Ring }
  - { expect: old returned 1, in: Ring }
  - { expect: 'healed returned "1 beside 2"', in: Ring }
  - { expect: not history keeps linearizable, in: Ring }
  - not all answers are the same
until: 16s
