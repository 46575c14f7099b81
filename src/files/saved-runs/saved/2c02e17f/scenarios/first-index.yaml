format: 1
lab: raft
title: Logs from index 10, and no no-op
seed: 1
servers: 3
setup:
  config: { leaderNoop: false, electionTimeoutMin: 8s, electionTimeoutMax: 16s }
  start: { firstIndex: 10, logs: { n1: 3 3, n2: 3 3, n3: 3 3 } }
script:
  - { at: 10ms, do: { timeout: n1 } }
  - { at: 500ms, do: { write: x = 1, via: n1 } }
expect:
  - n1 is leader and n1 has compacted 9 entries within 400ms
  - always not entry 10 is committed within 500ms
  - entry 12 is committed everywhere
until: 1s
