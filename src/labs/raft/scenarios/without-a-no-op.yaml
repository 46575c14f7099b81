# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: raft
title: A new leader without a no-op
about: As in Figure 2 of the paper, a new leader logs nothing. An old entry on every server stays uncommitted, and a read waits, until a client writes.
keywords: [no-op, noop, Figure 2, old entry stays uncommitted, leaderNoop]
topic: replication
seed: 1
servers: 3
speed: 0.1
# Nobody campaigns unless the script says so.
setup:
  config: { leaderNoop: false, electionTimeoutMin: 8s, electionTimeoutMax: 16s, clientRetry: 5s, clientTimeout: 5s }
  network: { latency: 20ms }
  disk: { sync: 2ms }
  start: { logs: { n1: 1 1, n2: 1 1, n3: 1 1 } }

script:
  - { at: 10ms, title: All three logs hold two entries of term 1., say: n1 campaigns for term 2., do: { timeout: n1 } }
  - at: 500ms
    title: n1 leads, and has committed nothing.
    say: It counts copies only of entries from its own term. So Dev’s read must wait too.
    do: { read: x, via: n1, client: c2, mode: readIndex, as: waiting }
  - { at: 1s, title: Ada writes x = 1., do: { write: x = 1, via: n1, client: c1 } }
  - { when: entry 3 is committed, title: Her entry commits the two before it., say: Now n1 can answer the read. }

expect:
  - n1 is leader within 100ms
  - always not entry 1 is committed within 1s
  - always not waiting succeeded within 1s
  - entry 3 is committed everywhere and waiting returned 1
  - always no violation
until: 1500ms
