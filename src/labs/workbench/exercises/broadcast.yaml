exercise: broadcast
title: Broadcast
task: |
  Five seconds after the last fault, every server must have every acknowledged value.

  - `broadcast { message: 7 }` → `{}`
  - `read` → `{ messages: [7] }`
starter: |
  server({
    start: (disk) => ({ seen: [] }),
    on: {
      broadcast(self, m) {
        self.seen.push(m.message)
        for (const id of others) send(id, { type: 'news', message: m.message })
        reply(m)
      },
      news(self, m) {
        self.seen.push(m.message)
      },
      read: (self, m) => reply(m, { messages: self.seen }),
    },
  })
# Ample for all requests of a test, and it stops a list that keeps growing sooner than the default.
setup: { config: { messageLimit: 20000 } }
checks: [Nothing Lost, Nothing Invented, Answered]
tests:
  - { title: No faults, seeds: 1..10, faults: quiet }
  - { title: The network is cut, seeds: 1..30, faults: cuts }
  - { title: Messages get lost and duplicated, seeds: 1..30, faults: messages }
  - { title: Servers crash, seeds: 1..30, faults: crashes }
  - { title: A crash right after sending, seeds: 1..60, faults: afterWords }
hints:
  - A message on a cut link is lost. Send values again from a timer.
  - A crash erases the state. `save(value)` writes to disk, and `start(disk)` gets the value back.
  - Call `save` before `reply`. Only then does the reply wait for the disk.
