exercise: register
title: A register without a leader
task: |
  The servers must behave like a single copy (linearizability). A key that was never written has the value `null`. A
  request may go unanswered during a fault.

  - `write { key, value }` → `{}`
  - `read { key }` → `{ value }`
starter: |
  server({
    start: (disk) => ({ store: {} }),
    on: {
      write(self, m) {
        self.store[m.key] = m.value
        for (const id of others) send(id, { type: 'copy', key: m.key, value: m.value })
        reply(m)
      },
      copy(self, m) {
        self.store[m.key] = m.value
      },
      read: (self, m) => reply(m, { value: self.store[m.key] ?? null }),
    },
  })
checks: [Linearizability, Answered]
tests:
  - { title: No faults, seeds: 1..30, faults: quiet }
  - { title: The network is cut, seeds: 1..60, faults: cuts }
  - { title: Messages get lost and duplicated, seeds: 1..60, faults: messages }
  - { title: A crash right after sending, seeds: 1..60, faults: afterWords }
  - title: Two servers write at the same moment
    seeds: 1..4
    servers: 3
    # It is the first request of both, so counters give both writes the same id. Each then reads its own copy first.
    script:
      - { at: 0s, do: [{ workload: 'off' }, { cut: n0 | n1 }] }
      - { at: 100ms, do: [{ ask: write key=k1 value=1, client: c0, via: n0 }, { ask: write key=k1 value=2, client: c1, via: n1 }] }
      - { at: 1000ms, do: [{ hold: n2 > n0 }, { ask: read key=k1, client: c0, via: n0 }] }
      - { at: 1100ms, do: { release: all } }
      - { at: 1500ms, do: [{ hold: n2 > n1 }, { ask: read key=k1, client: c1, via: n1 }] }
      - { at: 1600ms, do: { release: all } }
      - { at: 2000ms, do: [{ hold: n2 > n0 }, { ask: read key=k1, client: c0, via: n0 }] }
      - { at: 2100ms, do: { release: all } }
    until: 3s
  - title: Old replies reach a restarted server
    seeds: 1..4
    servers: 3
    # Both reads are the first request after a start of n0. The replies to the first arrive during the second.
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 100ms, do: { ask: write key=k1 value=1, client: c1, via: n1 } }
      - { at: 800ms, do: [{ crash: n0 }, { restart: n0 }] }
      - { at: 1s, do: [{ hold: n1 > n0 }, { hold: n2 > n0 }, { ask: read key=k1, client: c0, via: n0 }] }
      - { at: 1300ms, do: [{ crash: n0 }, { ask: write key=k1 value=2, client: c1, via: n1 }] }
      - { at: 2s, do: { restart: n0 } }
      - { at: 2200ms, do: { ask: read key=k1, client: c2, via: n0 } }
      - { at: 2500ms, do: { release: all } }
    until: 4s
hints:
  - Any two majorities share a server.
  - Order the values by version numbers, not by clocks. Two writes must never get the same version.
  - Before you reply to a read, write the value back to a majority. Otherwise the next read may miss it.
  - The id of a request must differ from those of other servers, and from your own before a restart.
