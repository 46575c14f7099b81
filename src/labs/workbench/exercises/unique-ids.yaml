exercise: unique-ids
title: Unique ids
task: |
  Give out ids that no client has ever received. Servers crash and restart, and lose everything that they did not `save`.

  - `generate` → `{ id }`
starter: |
  server({
    start(disk) {
      return { count: 0 }
    },
    on: {
      generate(self, m) {
        self.count++
        reply(m, { id: self.count })
      },
    },
  })
checks: [No Name Twice, Answered]
tests:
  - { title: No faults, seeds: 1..10, faults: quiet }
  - { title: Servers crash, seeds: 1..30, faults: crashes }
  - { title: A crash right after sending, seeds: 1..30, faults: afterWords }
hints:
  - Every server counts from 1. Its name, `me`, makes the ids differ.
  - A crash resets the count. `start(disk)` receives the last value that you passed to `save`.
