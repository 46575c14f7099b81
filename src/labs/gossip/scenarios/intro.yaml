# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: gossip
title: A rumour spreads
about: One of thirty servers hears a rumour. Each server that knows it tells three others, picked at random.
question: How can news reach 30 servers when nobody is in charge?
topic: rumours
# The stops depend on whom the servers pick.
seed: 1520
fixedSeed: true
servers: 30
speed: 0.04
setup:
  network: { latency: { uniform: [55ms, 56ms] } }

script:
  - at: 0ms
    title: Only server g1 has the news that it is time to deploy.
    say: The other 29 have not heard it yet.
    do: { tell: deploy, to: g1 }

  - at: 136ms
    pause: true
    title: g1 tells just three servers, picked at random.
    say: Telling everyone is too much for one server. (We draw each listener next to its teller.)
    why: >-
      If g1 told everyone itself, its work would grow with the cluster, and a crash halfway would leave the rest in
      the dark. Three messages are cheap, however many servers there are. That number is called the fan-out. On the
      stage, each listener is seated next to its teller, so that the arrows are easy to follow.
    next: Let them pass it on

  - at: 137ms
    title: Each server that knows does the same.
    say: It tells three others, picked at random.

  - at: 214ms
    pause: true
    title: Each of the three has told three more, and g1 goes on too. This is gossip.
    say: "Try this: crash g1, where it all began. Does the news still reach everyone?"
    why: >-
      Each server that knows tells three more every 200 ms, on a timer of its own. So each generation is about three
      times as large: 1, 3, 9. Later, more and more messages reach servers that already know. Only the first one to reach
      a server is drawn. Because it spreads like an infection, gossip is also called an epidemic protocol.
    button: Crash g1

answers:
  - after: { crash: g1 }
    when: rumour deploy has reached everyone
    delay: 1ms
    meanwhile: g1 is gone, but everyone else who knows keeps telling.
    title: Yes. All 29 others have heard it, in under half a second.
    say: Gossip depends on no single server. Many were told twice; an arrow shows who told them first.
    why: >-
      After its first messages, g1 was no more important than any other server that knew. Each of them kept picking
      listeners at random, so every server had many chances to hear. The time grows only with the logarithm of the
      size: ten times as many servers need just a few more rounds.

expect:
  - { text: The rumour reaches everyone, expect: rumour deploy has reached everyone, within: 2s }
  - always no violation

until: 5s
