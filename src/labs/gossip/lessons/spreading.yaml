# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: gossip
title: Spreading news by gossip
course:
  chapter: Gossip and Chord
  order: 80
  minutes: 6
  question: How does news reach a thousand servers?
  keywords: [gossip, epidemic, rumour, fan-out, dissemination, anti-entropy]
  from: [gossip/failure-detection]
  challenge: gossip/two-clusters
about: Each server tells a few others at random. You test that against crashes, a thousand servers, lost messages and a cut.
topic: rumours
seed: 41004
fixedSeed: true
servers: 30
speed: 0.15
setup:
  network: { latency: { uniform: [40ms, 41ms] } }

beats:
  - story: intro
    next: Try 30 servers

  # Pings would carry copies too, so the runs that count copies have none.
  - run: { setup: { config: { probeInterval: 3600s } }, script: [{ at: 0ms, do: { tell: deploy, to: g1 } }] }
    when: rumour deploy has reached everyone
    delay: 1ms
    tell: No server can see that all the others know. So each one sends 8 copies of a rumour, and then falls silent.
    say: These 30 servers call on their own timers, with a **fan-out** of 3. Each shows the copies that it has left, from 8 down to 0.
    stage: { picture: membership, show: [copies] }
    why: >-
      The limit grows slowly with the cluster. This lab follows the library memberlist, which allows 4 copies for each
      digit of the number of servers: 8 among 30 servers, and 16 among 1,000.
    check: [rumour deploy has reached everyone]

  - ask: Suppose that we lower the fan-out from 3 to 1. How many messages will the rumour cost, until all servers are silent?
    choices: [A third as many, Just as many, Three times as many]
    answer: Just as many
    notes: Ask what makes a server stop.
    speed: 0.4
    next: Try fan-out 1

  - run: { setup: { config: { probeInterval: 3600s, gossipNodes: 1 } }, script: [{ at: 0ms, do: { tell: deploy, to: g1 } }] }
    when: rumour deploy has reached everyone and nobody repeats deploy
    delay: 50ms
    reveal: Each server sends 8 copies in all, as before, which makes 30 × 8 = 240 messages.
    say: But it sends them one at a time, so the **rumour** spreads more slowly. The fan-out sets the speed, and the number of copies sets the cost.
    stage: { picture: membership, show: [copies] }
    next: Lose some messages

  - run: { setup: { network: { loss: 0.5 } }, script: [{ at: 0ms, do: { tell: deploy, to: g1 } }] }
    at: 1ms
    ask: We start again with fan-out 3, and the network loses half of all messages. Nobody notices a lost copy. How many of the 30 servers will hear the rumour?
    choices:
      - { text: Only a few, when: not rumour deploy has reached 8 servers }
      - { text: About half, when: rumour deploy has reached 8 servers and not rumour deploy has reached 23 servers }
      - { text: All or nearly all, when: rumour deploy has reached 23 servers }
    answer: All or nearly all
    notes: Ask how many copies are sent to each server, and how many of them it needs.
    stage: { picture: membership }
    next: Start the rumour

  - at: 1200ms
    reveal: 29 of 30 know. Each sent 8 copies, so about 8 were aimed at each server, and about 4 arrived.
    say: One copy is enough, so **gossip** survives heavy loss. But it can miss a server by chance, as it did here.
    check: [rumour deploy has reached 29 servers, not rumour deploy has reached everyone]
    next: Cut one server off

  - run:
      setup: { config: { pushPullRumours: true, probeInterval: 3600s } }
      script: [{ at: 0ms, do: [{ isolate: g30 }, { tell: deploy, to: g1 }] }]
    at: 52ms
    ask: In this run, g30 is cut off for the first 1.5 seconds. Each server sends its 8 copies, 3 at a time. When will one reach g30?
    choices: [As soon as the cut heals, Within a few seconds, Never]
    answer: Never
    notes: Let the room work out how long 8 copies last, at 3 in each 0.2 seconds.
    stage: { picture: membership, show: [copies] }
    speed: 0.8
    then: [{ at: 1500ms, title: The cut heals., do: { heal: all } }]

  - at: 4500ms
    reveal: Eight copies last about half a second. Every count was down to 0 before the cut healed, so g30 stays dark.
    stage: { point: [g30] }
    check: [not rumour deploy has reached everyone, nobody repeats deploy]

  - do: The network works again, but nobody knows that g30 has missed something. Choose a rule for all servers that repairs this.
    stage: { point: [g30] }
    label: Compare notes regularly
    showMe: { rejoin: g30, via: g12 }
    done: rumour deploy has reached everyone
    wrong:
      - label: Raise the fan-out
        try: { configure: { gossipNodes: 20 } }
        delay: 1s
        tell: The fan-out only sets how fast a server spends its copies, and nobody has any left.
        check: [nobody repeats deploy]

  - delay: 1ms
    before: { read: g30 }
    tell: Now and then, each server exchanges all that it knows with one other. Here g30 gets a reply.
    say: This is **anti-entropy**. It costs more than a rumour, so servers do it rarely, such as every 30 seconds. But they never stop, so every server catches up in the end.
    stage: { hide: [copies, rule] }
    check: [rumour deploy has reached everyone]

recap:
  - With **gossip**, each server that knows tells a few others at random. That number is the **fan-out**.
  - The servers that know multiply, so a far larger cluster takes only a little longer.
  - Each server sends a limited number of copies. Gossip survives crashes and loss, but can miss a server.
  - "**Anti-entropy** repairs that: now and then, two servers exchange all that they know."
  - "**Read** Demers et al., [Epidemic Algorithms for Replicated Database Maintenance](https://doi.org/10.1145/41840.41841) (1987)."

expect:
  - always no violation
until: 10s
