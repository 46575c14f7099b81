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
  config: { mode: log, electionTimeoutMin: 70ms, electionTimeoutMax: 110ms, heartbeatInterval: 30ms, clientRetry: 165ms }
  network: { latency: 15ms }
  disk: { sync: 1ms }
script:
  - at: 0ms
    title: n2 offers to lead, and asks for promises.
    do: { fire: n2 election }
  - at: 20ms
    do: { write: lamp = on, via: n2, client: c1, as: first }
  - { at: 35ms, title: "The others promise, so n2 leads. It asks for votes on a command." }
  - at: 85ms
    title: Three servers run a smart home. Each logs its commands.
    say: "Order matters: “on, off” ends dark, “off, on” ends lit. So one leader fills the slots."
    why: >-
      Order matters: “on, then off” leaves the lamp dark, and “off, then on” leaves it lit. So each slot is decided by its own run of Paxos: first promises, then votes. A promise says “I will ignore older rounds”. It does not depend on the command, so n2 collects it once, for all slots.
    pause: true
    next: Open the door
  - at: 86ms
    title: The client asks the leader to open the door.
    do: { write: door = open, via: n2, client: c2, as: second }
  - at: 149ms
    title: Each slot is decided by a majority vote, like the flag’s colour.
    say: But one promise covers every slot. So the leader skips that step, and goes straight to the votes.
    why: >-
      The leader already has its promises, so a command needs only the votes: one round trip. Two of three votes choose it, and the leader tells the others. Every server runs the chosen commands in slot order, so all of them agree on the state of the lamp and the door.
    pause: true
    next: Switch the lamp off
  - at: 150ms
    title: The leader asks for votes on lamp = off.
    do: { write: lamp = off, via: n2, client: c3, as: third }
  - { at: 175ms, do: { drop: Accept n2 > n3 } }
  - at: 189ms
    title: n1 and n2 voted for lamp = off, but n3 never got the request.
    say: Two of three are a majority, so it is chosen. But what if the leader crashes before it counts the votes?
    why: >-
      Orange marks a vote, and green a command that is known to be chosen. n1 and n2 have their votes for slot 3 on disk, but the reply of n1 is still travelling. So no server knows the result yet, and n3 has never heard of the command.
    pause: true
    next: Crash the leader
  - at: 190ms
    title: The leader is silent, so n3 offers to take over and asks for promises.
    do: { crash: n2 }
  - when: n1 has promised 2.3
    delay: 9ms
    title: n3 offers to lead. n1 promises, and reports its vote in slot 3.
    say: "So n3 must put the same command in its empty slot. Try this: restart n2. Do all logs end up the same?"
    why: >-
      n3 heard nothing from the leader, so it started round 2. It needs promises from a majority, and any majority includes a server that voted in slot 3. That command might already be chosen, so n3 has to propose it again in the same slot. A new leader never overwrites a chosen command.
    pause: true
    button: Restart n2
answers:
  - after: { restart: n2 }
    meanwhile: n3 fills slot 3. n2 kept its votes, but must learn the results again.
    when: 3 slots are executed everywhere and third succeeded
    delay: 30ms
    title: "Yes: n3 finished slot 3, n2 caught up, and the lamp is off."
    say: Leaders come and go, but a chosen command never changes. This is called Multi-Paxos.
    why: >-
      n2 kept its votes on disk, but the crash erased what it knew to be chosen. It asked the new leader, and ran the commands again in order. The client got no answer from n2, so it asked again. The command is in the log only once.
expect:
  - 3 slots are executed everywhere and all stores agree
  - always no violation
until: 1s
