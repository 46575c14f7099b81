format: 1
lab: ring
title: A copy stays old until a repair
question: Does Cassandra repair an old copy by itself?
conclusion: Not always. n1 crashed before it kept a hint, and a read at ONE compares no copies. So n3 keeps the old latte until an operator runs a repair.
cause: { shown: true }
stage: { picture: copies, hide: [versions, settings, idle-clients, read-buttons, write-buttons] }
about: Cassandra has no anti-entropy in the background. Hints and read repair fix many old copies, but only nodetool repair fixes all.
keywords: [nodetool repair, Cassandra stale replica, lost hint]
topic: repair
listed: 24
seed: 1
servers: 3
setup:
  preset: cassandra-5
  config: { w: QUORUM, r: ONE }
  network: { latency: 15ms }

script:
  - at: 0ms
    title: Ada writes latte to a cluster of three servers.
    do: { write: drink = latte, via: n1 }

  - at: 200ms
    title: n3 crashes, and misses Ada’s mocha.
    say: n1 and n2 confirm the write, which is a quorum.
    do: [{ crash: n3 }, { write: drink = mocha, via: n1, as: mocha }]

  - when: mocha was written
    title: n1 crashes before it has kept a hint for n3.
    do: { crash: n1 }

  - at: 600ms
    title: Both servers come back.
    say: No server knows that n3 has missed a write.
    do: { restart: n1 n3 }

  - at: 1200ms
    title: Ben reads at n3, and gets the old latte.
    say: A read at ONE asks a single owner, so it repairs nothing.
    do: { read: drink, client: c2, via: n3, as: old }

  - at: 1800ms
    title: An operator runs a repair on n3.
    say: n3 compares its Merkle trees with those of n1 and n2.
    do: { repair: n3 }

evidence:
  - { label: 'Before the repair: n3 is old', at: 1300ms }
  - { label: 'After the repair: all agree', at: 2200ms }

captions:
  - at: 190ms
    title: All three have a copy.
expect:
  - { text: Ben reads the old value, expect: old read latte }
  - not (n3 holds drink = mocha within 1800ms)
  - { text: The repair brings mocha to n3, expect: n3 holds drink = mocha, after: 1800ms, within: 400ms }
  - always no violation
until: 2500ms
