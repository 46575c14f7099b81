format: 1
lab: clocks
title: An asymmetric path
question: Is NTP still exact if one direction is slower?
conclusion: No, it is wrong by half of the difference. With 30 ms there and 10 ms back, Alice’s clock ends 10 ms fast, and she cannot notice.
cause:
  diagram: false
  why: "Alice can measure only the round trip, which is 40 ms. She assumes that the reply took half of it, 20 ms. It really took 10 ms, so she adds 10 ms too much. Her four timestamps would be the same on an even path with another clock error, so nothing warns her."
about: |
  The question takes 30 ms and the answer 10 ms. The round trip is 40 ms, as with 20 ms each way, so no client can notice.
  Alice’s watch ends 10 ms wrong: half of the difference.
keywords: [asymmetric delay, NTP accuracy, constant offset]
listed: 7
topic: time
seed: 1
servers: 2
setup:
  config: { plan: none, timeServers: 1 }
  clocks: { offset: 0ms }
  network: { latency: 10ms }
commands:
  - { at: 0ms, command: { type: link, link: { from: alice, to: ntp1 }, settings: { latency: { type: constant, value: 30000 } } } }
script:
  - { at: 0ms, do: { clock: alice -500ms } }
  - { at: 100ms, shownAfter: 18ms, title: "Alice’s clock is 500 ms slow, and she asks for the time.", say: "Her question takes 30 ms, and the answer only 10." }
  - { when: alice measured an offset of 510 ms, title: Alice sets her clock 510 ms forward., say: "She knows only the round trip, and assumes 20 ms each way." }
captions:
  - at: 0ms
    title: Alice sets her clock by a time server.
    say: She can measure a round trip, but not its two halves.
  - at: 135ms
    title: The server’s answer comes back on the quick path.
expect:
  - { text: "The round trip looks as usual", expect: alice measured a round trip of 40 ms }
  - { text: "The offset is 10 ms wrong", expect: alice measured an offset of 510 ms }
  - { text: "The true time is within Alice’s interval", expect: always no violation }
until: 500ms
