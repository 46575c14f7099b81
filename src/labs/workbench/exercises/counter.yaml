exercise: counter
title: Counter
task: |
  Clients add positive numbers at any server. Five seconds after the last fault and the last `add`, every server must
  return the sum.

  - `add { delta: 5 }` → `{}`
  - `read` → `{ value: 5 }`
starter: |
  server({
    start: (disk) => ({ value: 0 }),
    on: {
      add(self, m) {
        self.value += m.delta
        for (const id of others) send(id, { type: 'added', delta: m.delta })
        reply(m)
      },
      added(self, m) {
        self.value += m.delta
      },
      read: (self, m) => reply(m, { value: self.value }),
    },
  })
# Ample for all requests of a test, and it stops a list that keeps growing sooner than the default.
setup: { config: { messageLimit: 20000 } }
checks: [Right Sum, Answered]
tests:
  - { title: No faults, seeds: 1..10, faults: quiet }
  - { title: The network is cut, seeds: 1..30, faults: cuts }
  - { title: Messages get lost and duplicated, seeds: 1..30, faults: messages }
  - { title: A crash right after sending, seeds: 1..30, faults: afterWords }
hints:
  - Messages get lost and duplicated. Send a number that does no harm if it arrives twice.
  - Give each server its own total, which no other server changes.
