format: 1
lab: transactions
title: One latte, four databases
topic: two-phase commit
about: Each service does its part under a lock and votes. The coordinator commits only if all four say yes.
question: How can four databases all commit one order, or all drop it?
seed: 1
speed: 0.12
setup:
  network: { latency: 40ms }
  config: { layout: shop, commit: twoPhase, guests: 0, beans: 10, payTime: 10ms, makeTime: 90ms, voteTimeout: 150ms, retryAfter: 2s, customerPatience: 10s }
script:
  - at: 1ms
    title: Ada’s latte must commit in four databases, or in none.
    say: Each service does its part and locks what it has changed.
    do: { order: latte, client: c1, as: latte }
  - { at: 300ms, do: { order: espresso, client: c2 } }
  - { at: 380ms, do: { order: latte, client: c3 } }
  - when: the order of c1 is at deliver
    delay: 80ms
    title: "Phase 1: the coordinator asks each service whether it can commit."
  - when: everything is locked
    delay: 18ms
    pause: true
    button: Crash after votes
    why: |-
      In phase 1, the coordinator asks every service whether it can commit. A yes is a promise, saved on disk: the service keeps its locks and will do whatever it is told.
      In phase 2, the coordinator logs one decision and sends it to all. It commits only if every vote was yes.
    title: All four vote yes. Now only the coordinator may decide.
    say: "Try this: crash the desk before it announces its decision. Can the four finish alone?"
answers:
  - after: { crashAfterVotes: desk }
    when: desk is down
    delay: 300ms
    button: Restart the desk
    why: A service that has voted yes cannot know what the desk did before it crashed. The desk may have logged a commit, or given up waiting and aborted. Either guess could contradict that, so the service must wait. This is why two-phase commit is called a blocking protocol.
    title: No. The desk may have decided either way, so all four are blocked.
    say: "A guess could be wrong, so they keep their locks. Try this: restart the desk. Does Ada get her latte?"
  - after: [{ crashAfterVotes: desk }, { restart: desk }]
    when: till has aborted and stock has aborted and bar has aborted and shelf has aborted
    delay: 10ms
    title: No. The desk’s log has no decision, so Ada’s order is aborted everywhere.
    say: This rule is called presumed abort. Only now are the locks free.
    why: The desk writes a commit to its log before it tells anybody. Its log holds none, so no service can have committed, and aborting is safe. Each service undoes its part and releases its locks.
expect:
  - latte was served
  - always no violation
until: 2600ms
