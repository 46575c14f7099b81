exercise: log
title: A log with offsets
task: |
  Each key has a log, and clients talk to any server. A poll starts at `from` and skips nothing. Each offset holds one
  message for ever, and each message has one offset.

  - `send { key, msg }` → `{ offset }`
  - `poll { offsets: { key: from } }` → `{ msgs: { key: [[offset, msg], …] } }`
starter: |
  server({
    start: (disk) => ({ logs: {} }),
    on: {
      send(self, m) {
        const log = (self.logs[m.key] ??= [])
        log.push(m.msg)
        reply(m, { offset: log.length - 1 })
      },
      poll(self, m) {
        const msgs = {}
        for (const [key, from] of Object.entries(m.offsets))
          msgs[key] = (self.logs[key] ?? []).map((msg, offset) => [offset, msg]).slice(from)
        reply(m, { msgs })
      },
    },
  })
checks: ['One Offset, One Message', Nothing Skipped, Answered]
tests:
  - { title: No faults, seeds: 1..10, faults: quiet }
  - { title: Messages get lost and duplicated, seeds: 1..60, faults: messages }
  - { title: The network is cut, seeds: 1..30, faults: cuts }
  - { title: A crash right after sending, seeds: 1..60, faults: afterWords }
  - title: Old replies reach restarted servers
    seeds: 1..4
    servers: 3
    # Each server passes on one request before its crash and one after it. The first replies arrive after the restart.
    script:
      - { at: 0s, do: { workload: 'off' } }
      - at: 2s
        do:
          - { hold: all }
          - { ask: send key=k1 msg=1, client: c0 }
          - { ask: send key=k1 msg=2, client: c1 }
          - { ask: send key=k1 msg=3, client: c2 }
      - { at: 2100ms, do: [{ release: all }, { hold: all }] }
      - { at: 2200ms, do: [{ release: all }, { hold: all }] }
      - { at: 2400ms, do: [{ crash: n0 }, { crash: n1 }, { crash: n2 }] }
      - { at: 2500ms, do: [{ restart: n0 }, { restart: n1 }, { restart: n2 }] }
      - at: 4500ms
        do:
          - { ask: send key=k1 msg=4, client: c0 }
          - { ask: send key=k1 msg=5, client: c1 }
          - { ask: send key=k1 msg=6, client: c2 }
      - { at: 4600ms, do: [{ deliver: c0 > n0 }, { deliver: c1 > n1 }, { deliver: c2 > n2 }] }
      - { at: 4700ms, do: { release: all } }
      - { at: 5500ms, do: { ask: 'poll offsets={"k1":0}', client: c0 } }
    until: 6s
hints:
  - 'Let one server assign the offsets of a key. Forward the request inside a message: any server can `reply` to it.'
  - A forwarded request may arrive twice. `m.src` and `m.msg_id` identify it; a counter of your own restarts after a crash.
