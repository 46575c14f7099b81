exercise: echo
title: Echo
task: |
  Send every value back to the client. It may be any JSON value.

  - `echo { echo: 7 }` → `{ echo: 7 }`
starter: |
  server({
    on: {
      echo(self, m) {
        
      },
    },
  })

  // m is the request, and m.echo is its value.
  // reply(m, { … }) answers it.
checks: [Same Back, Answered]
tests:
  - { title: No faults, seeds: 1..10, faults: quiet }
  - { title: Servers crash, seeds: 1..20, faults: crashes }
hints:
  - The value is in `m.echo`.
