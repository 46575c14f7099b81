exercise: leader
title: One leader a term
task: |
  Elect a leader. The checks read two fields of your state: `role`, which is `'leader'` on the leader, and `term`, which
  starts at 0 and grows with each election. No term may have two leaders. Five seconds after the last fault, all servers
  must name the current one.

  - `leader` → `{ leader, term }`
starter: |
  server({
    start(disk) {
      after('election', 300)
      return { role: 'follower', term: 0, leader: null }
    },
    on: {
      leader: (self, m) => reply(m, { leader: self.leader, term: self.term }),
    },
    timers: {
      election(self) {
        self.term++
        // Ask the others for their votes.
      },
    },
  })
checks: [One Leader a Term, A Leader Is Known, Answered]
tests:
  - { title: No faults, seeds: 1..20, faults: quiet }
  - { title: The network is cut, seeds: 1..40, faults: cuts }
  - { title: Servers crash, seeds: 1..40, faults: crashes }
  - { title: A crash right after sending, seeds: 1..60, faults: afterWords }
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
hints:
  - A reply can arrive after the next election has begun. Compare its term with your own.
  - A server has one vote per term, even if it crashes after voting.
  - If all servers time out together, none gets a majority. Use `random(n)`.
  - A message takes up to 60 ms, and `save` up to 40 ms.
