# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: paxos
title: Multi-Paxos
course:
  chapter: "Consensus: Paxos"
  order: 420
  minutes: 7
  question: How does one value become a log?
  keywords: [replicated log, slot, no-op]
about: Multi-Paxos. One leader asks for promises once and then chooses command after command, until it crashes and leaves a gap.
topic: log
# Names in the words below are those of this seed.
seed: 1
fixedSeed: true
servers: 3
setup: { config: { mode: log }, network: { latency: 10ms }, disk: { sync: 1ms } }

steps:
  - title: A Paxos for each slot
    words: |
      A database needs a log of commands, so each **slot** of the log runs its own Paxos. Two phases per command would be slow. Instead, one **promise** covers all slots.
    notes: |
      *Single-decree Paxos* comes first, because it explains promises. Ask what a promise for all slots must
      report: the last vote of each slot.
    highlight: [n1, n2, n3]
    speed: 0.03
    offer: Let n1 ask for promises
    do: { fire: n1 election }
    questions:
      - ask: Two of three must promise. What will n1 be then?
        choices:
          - { text: "The leader", when: n1 is leader }
          - { text: "One of several candidates", when: not there is a leader }
        why: A quorum votes in no lower ballot any more, in no slot. Nobody can disturb n1 without a higher ballot.

  - when: n1 is leader
    delay: 15ms
    title: A leader
    words: |
      n1 has promises from a **majority**, so it is the **leader**. For each command it now only asks for votes (`Accept`): one round trip, and the command is **chosen**.
    notes: |
      After the first fan of messages there are no more Prepares. It is the same as
      AppendEntries in Raft.
    highlight: [n1]
    speed: 0.03
    offer: Write a = 1
    do: { write: a = 1, via: n1, client: c1, as: first }
    questions:
      - ask: Will n1 begin a second round of promises for this write?
        when: round 2 was begun
        why: Its promises are good for every slot, as long as nobody begins a higher ballot.

  - when: first succeeded
    title: Something gets lost
    words: |
      a = 1 is **chosen** in slot 1. Next, n1’s messages for **slots** 2 and 3 get lost. Then the network recovers, and a third command takes slot 4.
    notes: |
      The leader may work on several slots at a time, here up to eight. That is what makes gaps possible; a Raft leader has none,
      because followers take entries in order only.
    highlight: [n1]
    speed: 0.03
    offer: Lose two requests
    do:
      - { cut: n1 > n2 n3 }
      - { write: b = 1, via: n1, client: c1 }
      - { write: b = 2, via: n1, client: c2 }
    then:
      - { when: n1 is cut from n2, delay: 25ms, do: [{ heal: all }, { write: c = 1, via: n1, client: c3 }] }

  - when: slot 4 is chosen
    title: A gap
    words: |
      **Slot** 4 is **chosen**, but only n1 has voted in slots 2 and 3. Commands are executed in order, so c = 1 must wait behind the gap.
    notes: |
      Let the room look at the servers’ copies: which votes would a new leader hear of, if it asks n2 and n3?
    highlight: [n1]
    speed: 0.05
    offer: Crash n1
    do: { crash: n1 }
    unless: n1 is down
    questions:
      - ask: What will the new leader do with slots 2 and 3?
        choices:
          - { text: "Fill them with commands that do nothing", when: slot 2 holds a no-op and slot 3 holds a no-op }
          - { text: "Put the lost commands there", when: slot 2 is chosen and not slot 2 holds a no-op }
          - { text: "Leave them empty", when: not slot 2 is chosen }
        why: The promises of n2 and n3 report no vote there, so nothing can have been chosen, and slot 4 must not wait for ever.

  - when: slot 3 holds a no-op
    delay: 12ms
    title: No-ops
    words: |
      n3 leads in a higher **ballot**. No promise reported a vote in slots 2 and 3, so it fills them with **no-ops**. The clients of the lost commands retry and get later slots.
    notes: |
      Ask what n3 would do if it had not heard that slot 4 is chosen. The promises report the vote for c = 1, so by the rule of
      *Single-decree Paxos* it would propose that value again.
    highlight: [n3]
    speed: 0.1

  - when: 6 slots are executed everywhere
    title: What to read
    words: |
      - Lamport, [Paxos Made Simple](https://lamport.azurewebsites.net/pubs/paxos-simple.pdf) (2001), §3: a page and a half, with the
        gap of this lesson.
      - Chandra, Griesemer and Redstone, [Paxos Made Live](https://research.google/pubs/pub33002/) (2007): what it took to build
        it for Google’s lock service Chubby.

      **Try on your own:** the scenarios *Flexible quorums* and *A stable leader*.
    notes: |
      Open the scenario *Flexible quorums* if there is time, and ask what the leader’s crash costs there.

recap:
  - "Multi-Paxos runs one instance of Paxos for each slot of a log."
  - "A leader runs phase 1 once for all slots. Each command then takes one round trip."
  - "Slots can be chosen out of order, but commands are executed in order."
  - "A new leader proposes every reported vote again, and fills the other gaps with no-ops."

expect:
  - always no violation
until: 4s
