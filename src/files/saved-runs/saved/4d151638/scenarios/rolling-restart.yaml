format: 1
lab: raft
title: A rolling restart of etcd
question: Can I restart etcd’s servers one by one without an outage?
conclusion: Yes, if you shut each down cleanly and wait until it is back. A leader hands over before it stops, so nobody waits for an election timeout. After a crash, the others would wait for at least a second.
cause: { of: n2, at: 1150ms }
evidence:
  - label: "n1 shuts down: Ben’s write is saved"
    at: 1400ms
  - label: "n1 crashes: Ben waits for an election"
    at: 1400ms
    run:
      script: [{ at: 1s, do: { crash: n1 } }, { at: 1200ms, do: { write: x = 1, client: West, as: first } }]
      expect: [always not first succeeded within 1500ms]
about: On SIGTERM, etcd’s leader transfers its leadership and then exits. Each write here goes to a server that is running. The round trip is an example.
keywords: [rolling restart, graceful shutdown, planned maintenance, SIGTERM]
topic: data centres
listed: 44
seed: 1
setup:
  preset: etcd
  sites: { East: 1, West: 1, North: 1 }
  roundTrips: 2ms
  leaderIn: East

script:
  - at: 0ms
    title: Three etcd servers are in three zones.
    say: Each needs a restart, and a write needs two of them.

  - at: 1s
    title: The operator shuts n1 down, which hands over first.
    do: { stop: n1 }

  - at: 1200ms
    shownAfter: 200ms
    title: Ben writes x = 1 while n1 is down.
    say: The new leader was elected within milliseconds.
    do: { write: x = 1, client: West, as: first }

  - { at: 2s, do: { restart: n1 } }

  - at: 3s
    shownAfter: 400ms
    title: n1 is back, so it is n2’s turn.
    do: { stop: n2 }

  - { at: 3200ms, do: { write: x = 2, client: East, as: second } }
  - { at: 4s, do: { restart: n2 } }

  - at: 5s
    title: n2 is back, so it is n3’s turn.
    do: { stop: n3 }

  - { at: 5200ms, do: { write: x = 3, client: East, as: third } }

  - at: 6s
    title: n3 returns, and catches up.
    do: { restart: n3 }

captions:
  - at: 900ms
    title: n1 leads, and is the first to be restarted.
expect:
  - { text: The first write waits for no election, expect: first succeeded, after: 1200ms, within: 100ms }
  - { text: Nor does the second, expect: second succeeded, after: 3200ms, within: 100ms }
  - { text: Nor does the third, expect: third succeeded, after: 5200ms, within: 100ms }
  - { text: All have the last value, expect: key x is 3 everywhere }
  - always no violation
until: 7s
