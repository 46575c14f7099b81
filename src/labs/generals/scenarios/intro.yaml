format: 1
lab: generals
title: The captured reply
about: A1 sends the order and A2 replies. The enemy captures the reply, so A2 attacks alone.
topic: messengers
seed: 1
servers: 2
speed: 0.06
setup: { network: { latency: 35ms }, config: { words: 2, capture: worst } }
script:
  - at: 0ms
    title: Two armies must attack together at dawn. Alone, either loses.
    say: They can only talk by messenger, and the road passes the enemy.
  - at: 171ms
    title: A2 has the order and sends a reply.
    say: A1 will attack only if the reply arrives.
  - when: one army attacks alone
    delay: 1ms
    title: The enemy captured A2’s reply, so at dawn A2 attacks alone.
    say: "They win only together. Try this: add a third message. Does it help?"
    pause: true
expect:
  - one army attacks alone
  - always no violation
until: 1s
