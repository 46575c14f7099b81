exercise: exactly-once
title: Exactly once
task: |
  One server keeps a list. Messages get lost, so a client repeats its request every 300 ms, with the same `msg_id`, until
  it gets a reply. Each item must be added exactly once and survive crashes.

  - `add { item: 7 }` → `{}`
  - `list` → `{ items: [7] }`
starter: |
  server({
    start: (disk) => ({ items: [] }),
    on: {
      add(self, m) {
        self.items.push(m.item)
        reply(m)
      },
      list: (self, m) => reply(m, { items: self.items }),
    },
  })
checks: [Once, Nothing Lost, Answered]
tests:
  - { title: No faults, seeds: 1..10, faults: quiet }
  - { title: 'Messages get lost, duplicated and delayed', seeds: 1..60, faults: messages }
  - { title: The server crashes, seeds: 1..30, faults: crashes }
  - { title: A crash right after sending, seeds: 1..60, faults: afterWords }
  - title: The answer is lost, then the server crashes
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 100ms, do: [{ loss: n0 > c0 100% }, { ask: add item=1, client: c0 }] }
      - { at: 250ms, do: [{ crash: n0 }, { restart: n0 }, { loss: n0 > c0 0% }] }
      - { at: 2s, do: { ask: list, client: c1 } }
    until: 3s
  - title: A repeat comes after the next request
    script:
      - { at: 0s, do: { workload: 'off' } }
      - { at: 100ms, do: [{ hold: c0 > n0 }, { ask: add item=1, client: c0 }] }
      - { at: 500ms, do: { deliver: 'c0>n0#1' } }
      - { at: 700ms, do: { ask: add item=2, client: c0 } }
      - { at: 800ms, do: { deliver: 'c0>n0#3' } }
      - { at: 900ms, do: { deliver: 'c0>n0#2' } }
      - { at: 1s, do: { release: all } }
      - { at: 2s, do: { ask: list, client: c1 } }
    until: 3s
hints:
  - '`m.src` and `m.msg_id` identify a request. Each client’s ids increase.'
  - The server must recognise a repeat after a crash, too.
  - A repeat can arrive after the same client’s next request.
