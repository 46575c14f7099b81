format: 1
lab: paxos
title: A log of commands
about: A leader asks for promises once. After that, each command needs one round trip to be chosen in its slot.
question: How can three servers agree on a whole list of commands?
topic: log
seed: 6
fixedSeed: true
servers: 3
speed: 0.028
setup:
  config: { mode: log, electionTimeoutMin: 70ms, electionTimeoutMax: 110ms, heartbeatInterval: 30ms, clientRetry: 1s }
  network: { latency: 15ms }
  disk: { sync: 1ms }
script:
  - at: 0ms
    title: Three servers run a smart home. n2 offers to lead them.
    do: { fire: n2 election }
  - at: 35ms
    title: The servers promise all slots of the list to n2. That makes it the leader.
    say: Each slot will hold one command for a smart home. One promise covers them all, so n2 asks only once.
    why: >-
      Each slot is decided by its own run of Paxos: first promises, then votes. A promise says “I will ignore older rounds”. It does not depend on the command, so n2 can collect it once, for all slots. This is called Multi-Paxos.
    pause: true
    next: Send two commands
  - at: 36ms
    title: For each command, the leader only asks for votes.
    do: { write: lamp = on, via: n2, client: c1, as: first }
  - { at: 85ms, do: { write: door = open, via: n2, client: c2, as: second } }
  - at: 149ms
    title: Each command took the next slot, and a majority voted for it.
    say: No new promises were needed, just one request and one reply. All three copies are the same.
    why: >-
      The leader already has its promises, so a command needs only the votes: one round trip. Two of three votes choose it, and the leader tells the others. Every server runs the chosen commands in slot order, so all of them agree on the state of the lamp and the door.
    pause: true
    next: Send a third command
  - at: 150ms
    title: The leader asks for votes on lamp = off.
    do: { write: lamp = off, via: n2, client: c3, as: third }
  - { at: 175ms, do: { drop: Accept n2 > n3 } }
  - at: 189ms
    title: n1 has voted for lamp = off, but the request to n3 was lost.
    say: "Try this: crash the leader before it counts the vote. Does the command survive?"
    why: >-
      Orange marks a vote, and green a command that is known to be chosen. n1 and n2 have their votes for slot 3 on disk, but the reply of n1 is still travelling. So no server knows the result yet, and n3 has never heard of the command.
    pause: true
    button: Crash the leader
answers:
  - after: { crash: n2 }
    when: 3 slots are executed everywhere
    title: "Yes: n3 became the leader, heard of n1’s vote, and finished slot 3."
    say: A new leader collects promises first, and each promise reports that server’s votes.
    why: >-
      n3 heard nothing from the leader, so it started round 2. The promise of n1 reported its vote in slot 3. That command might already be chosen, so n3 had to propose it again in the same slot. A new leader never overwrites a chosen command.
expect:
  - 3 slots are executed everywhere and all stores agree
  - always no violation
until: 1s
