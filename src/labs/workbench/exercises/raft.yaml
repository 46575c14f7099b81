exercise: raft
title: Raft, a key-value store
task: |
  Build a linearizable store that serves again five seconds after the last fault.

  - `read { key }` → `{ value }`
  - `write { key, value }` → `{}`
  - `cas { key, from, to }` → `{}` (compare and set: write `to` if the value is `from`)
  - Or refuse with `{ type: 'error', code }`: 11 not the leader, 20 no such key, 22 the value is not `from`

  The checks read `role` (`'leader'` on the leader), `term`, the array `log`, and `commit` (the number of committed
  entries) from your state. Keep the timer `election`: some tests trigger it.
starter: |
  server({
    start(disk) {
      after('election', 300 + random(300))
      return { role: 'follower', term: 0, log: [], commit: 0 }
    },
    on: {
      read: propose,
      write: propose,
      cas: propose,
    },
    timers: {
      election(self) {
        self.term++
      },
    },
  })

  function propose(self, m) {
    reply(m, { type: 'error', code: 11, text: 'not the leader' })
  }
checks: [Linearizability, Same Log, One Leader a Term, Serves Again]
tests:
  - { title: No faults, seeds: 1..20, faults: quiet }
  - { title: The network is cut, seeds: 1..60, faults: cuts }
  - { title: Servers crash, seeds: 1..40, faults: crashes }
  - { title: Messages get lost and duplicated, seeds: 1..40, faults: messages }
  - { title: A crash right after sending, seeds: 1..60, faults: afterWords }
  - { title: All kinds of faults, seeds: 1..60, faults: swarm }
  - title: A voter crashes after voting
    seeds: 1..6
    # This works with any names for timers and messages: n0 and n1 time out by themselves.
    script:
      - { at: 0s, do: [{ workload: 'off' }, { hold: all }, { pause: n1 }, { pause: n2 }] }
      - { when: n0 has term 1, delay: 20ms, do: [{ pause: n0 }, { resume: n1 }] }
      - { when: n1 has term 1, delay: 20ms, do: [{ pause: n1 }, { crash: n2 }, { restart: n2 }] }
      - { when: n2 is up, delay: 50ms, do: { deliver: n0 > n2 } }
      - { when: n2 is up, delay: 20ms, do: [{ crash: n2 }, { restart: n2 }] }
      - { when: n2 is up, delay: 10ms, do: { deliver: n1 > n2 } }
      - { when: n2 is up, delay: 20ms, do: [{ resume: n0 }, { deliver: n2 > n0 }, { resume: n1 }, { deliver: n2 > n1 }] }
      - { when: n2 is up, delay: 10ms, do: { release: all } }
    until: 5s
  - title: 'An old message arrives late, and the leader crashes'
    seeds: 1..40
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 50ms, do: { fire: n0 election } }
      - { at: 500ms, do: { cut: n0 n1 | n2 } }
      - { at: 600ms, do: { hold: n0 > n1 } }
      - { at: 610ms, do: [{ ask: write key=k1 value=7, client: c0 }, { ask: write key=k1 value=7, client: c1 }] }
      - { at: 780ms, do: [{ delay: n0 > n1 by 250ms }, { release: n0 > n1 }] }
      - { at: 1s, do: [{ crash: n0 }, { heal: all }] }
      - { at: 3s, do: [{ ask: read key=k1, client: c1 }, { ask: read key=k1, client: c2 }] }
      - { at: 4s, do: { restart: n0 } }
    until: 6s
  - title: An entry of an old term reaches a majority (Figure 8)
    seeds: 1..20
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 50ms, do: { fire: n0 election } }
      - { at: 700ms, do: [{ loss: n0 > n1 100% }, { loss: n0 > n2 100% }, { ask: write key=k1 value=1, client: c0 }] }
      - { at: 900ms, do: [{ crash: n0 }, { restart: n0 }, { fire: n1 election }] }
      - when: n1 has role leader
        do: [{ loss: n1 > n0 100% }, { loss: n1 > n2 100% }, { ask: write key=k1 value=2, client: c1 }]
      - { when: n1 is up, delay: 280ms, do: [{ crash: n1 }, { loss: n0 > n1 0% }, { loss: n0 > n2 0% }] }
      - { at: 3500ms, do: [{ crash: n0 }, { restart: n1 }, { loss: n1 > n0 0% }, { loss: n1 > n2 0% }] }
      - { at: 6s, do: [{ restart: n0 }, { ask: read key=k1, client: c2 }] }
    until: 7s
  - title: A vote arrives one term late
    seeds: 1..4
    servers: 3
    # n2 votes for n0 in term 1, and for n1 in term 2. Its first vote reaches n0 while n0 campaigns for term 2.
    script:
      - at: 0s
        do: [{ workload: 'off' }, { cut: n0 | n1 }, { hold: n0 > n2 }, { hold: n2 > n0 }, { pause: n1 }, { pause: n2 }]
      - { when: n0 has term 1, delay: 60ms, do: [{ pause: n0 }, { crash: n2 }, { restart: n2 }] }
      - { when: n2 is up, delay: 10ms, do: { deliver: n0 > n2 } }
      - { when: n2 is up, delay: 60ms, do: [{ pause: n2 }, { hold: n1 > n2 }, { resume: n1 }] }
      - { when: n1 has term 2, delay: 10ms, do: [{ crash: n2 }, { restart: n2 }] }
      - { when: n2 is up, delay: 10ms, do: { release: n1 > n2 } }
      - { when: n1 has role leader, do: { resume: n0 } }
      - { when: n0 has term 2, delay: 10ms, do: { deliver: n2 > n0 } }
      - { when: n0 is up, delay: 50ms, do: [{ release: all }, { heal: all }] }
    until: 5s
  - title: Acknowledgements arrive two terms late
    seeds: 1..4
    servers: 5
    # n1 stores three entries of n0's first term, and its replies are held. n2 replaces those entries in n0's log. When
    # n0 leads again, the replies arrive, while only n2 has the new entries. Then both crash.
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 50ms, do: { fire: n0 election } }
      - at: 500ms
        do:
          - { cut: n0 n1 | n2 n3 n4 }
          - { hold: n1 > n0 }
          - { ask: write key=k1 value=1, client: c0, via: n0 }
          - { ask: write key=k1 value=2, client: c1, via: n0 }
      - { at: 560ms, do: { fire: n2 election } }
      - { at: 800ms, do: [{ crash: n1 }, { heal: all }] }
      - { at: 1400ms, do: { fire: n0 election } }
      - { when: n0 has role leader, do: [{ cut: n0 n2 | n3 n4 }, { pause: n3 }, { pause: n4 }, { ask: write key=k1 value=3, client: c2, via: n0 }] }
      - { when: n0 is up, delay: 300ms, do: { release: n1 > n0 } }
      - when: n0 is up
        delay: 100ms
        do: [{ crash: n0 }, { crash: n2 }, { restart: n1 }, { resume: n3 }, { resume: n4 }, { heal: all }]
      - { at: 4s, do: [{ ask: write key=k1 value=4, client: c3, via: n3 }, { ask: write key=k1 value=5, client: c4, via: n4 }] }
    until: 5s
  - title: A deposed leader returns with entries of its own
    seeds: 1..4
    servers: 3
    # The new leader has committed other entries at the same places, and its first message matches n0's log.
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 50ms, do: { fire: n0 election } }
      - { at: 400ms, do: [{ ask: write key=k1 value=1, client: c0, via: n0 }, { ask: write key=k1 value=2, client: c1, via: n0 }] }
      - { at: 900ms, do: [{ isolate: n0 }, { ask: write key=k1 value=3, client: c0, via: n0 }] }
      - { at: 950ms, do: { fire: n1 election } }
      - { at: 1400ms, do: [{ ask: write key=k1 value=4, client: c1, via: n1 }, { ask: write key=k1 value=5, client: c2, via: n1 }] }
      - { at: 2s, do: { heal: all } }
      - { at: 3500ms, do: { ask: read key=k1, client: c2, via: n0 } }
    until: 4s
  - title: A deposed leader returns two terms later
    seeds: 1..4
    servers: 3
    # The same, but the first message of the newest leader does not match n0's log.
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 50ms, do: { fire: n0 election } }
      - { at: 400ms, do: [{ ask: write key=k1 value=1, client: c0, via: n0 }, { ask: write key=k1 value=2, client: c1, via: n0 }] }
      - { at: 900ms, do: [{ isolate: n0 }, { ask: write key=k1 value=3, client: c0, via: n0 }] }
      - { at: 950ms, do: { fire: n1 election } }
      - { at: 1400ms, do: [{ ask: write key=k1 value=4, client: c1, via: n1 }, { ask: write key=k1 value=5, client: c2, via: n1 }] }
      - { at: 2s, do: { fire: n2 election } }
      - { at: 2400ms, do: { ask: write key=k1 value=6, client: c1, via: n2 } }
      - { at: 2800ms, do: { heal: all } }
      - { at: 4500ms, do: { ask: read key=k1, client: c2, via: n0 } }
      # Once more, with a long log and a long stale tail, so that a program that limits its batches needs several.
      - { at: 5s, do: { fire: n0 election } }
      - { at: 5300ms, do: { workload: { rate: 60, readShare: 0 } } }
      - { at: 13s, do: { workload: 'off' } }
      - { at: 13500ms, do: [{ isolate: n0 }, { configure: { patience: 100ms } }, { fire: n1 election }] }
      - at: 13510ms
        do:
          - { ask: write key=k1 value=1001, client: c0, via: n0 }
          - { ask: write key=k1 value=1002, client: c0, via: n0 }
          - { ask: write key=k1 value=1003, client: c0, via: n0 }
          - { ask: write key=k1 value=1004, client: c0, via: n0 }
          - { ask: write key=k1 value=1005, client: c0, via: n0 }
          - { ask: write key=k1 value=1006, client: c0, via: n0 }
          - { ask: write key=k1 value=1007, client: c0, via: n0 }
          - { ask: write key=k1 value=1008, client: c0, via: n0 }
          - { ask: write key=k1 value=1009, client: c0, via: n0 }
          - { ask: write key=k1 value=1010, client: c0, via: n0 }
          - { ask: write key=k1 value=1011, client: c0, via: n0 }
          - { ask: write key=k1 value=1012, client: c0, via: n0 }
      - { at: 15s, do: [{ crash: n0 }, { configure: { patience: 2s } }, { heal: all }, { workload: { rate: 60, readShare: 0 } }] }
      - { at: 17s, do: [{ workload: 'off' }, { fire: n2 election }] }
      - { at: 17500ms, do: { restart: n0 } }
    until: 20s
hints:
  - Start with elections, as in “One leader a term”. Then replicate the log, then commit.
  - Put the request `m` into its log entry, and `reply` to it when the entry commits. Do the same for reads.
  - After error 11 a client tries the next server. Apart from that, a request never arrives twice.
  - Entries can have any shape. Committed entries must be identical on all servers, so keep local bookkeeping out of them.
  - A reply can arrive several terms late. Compare its term with your own.
  - A follower commits only entries that this message has shown to match the leader’s log.
  - A message takes up to 60 ms, and `save` up to 40 ms.
  - Figure 2 of the Raft paper (Ongaro and Ousterhout 2014) has every rule on one page.
