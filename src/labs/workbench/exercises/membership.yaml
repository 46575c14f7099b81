exercise: membership
title: Who is alive?
task: |
  Every server lists all running servers, including itself. The list must be correct five seconds after a crash or a
  restart.

  - `alive` → `{ alive: ['n0', 'n2'] }`
starter: |
  server({
    start: () => ({}),
    on: {
      alive: (self, m) => reply(m, { alive: servers }),
    },
  })
checks: [Seen As They Are, Answered]
tests:
  - { title: No faults, seeds: 1..20, faults: quiet }
  - title: One crashes and comes back
    seeds: 1..10
    script:
      - { at: 2s, do: { crash: n1 } }
      - { at: 10s, do: { restart: n1 } }
    until: 17s
  - { title: Servers crash, seeds: 1..20, faults: crashes }
  - { title: Servers pause, seeds: 1..20, faults: stops }
hints:
  - Send heartbeats from a timer, and note the `clock()` when one arrives.
  - 'Choose the timeout with care: a message takes up to 60 ms.'
