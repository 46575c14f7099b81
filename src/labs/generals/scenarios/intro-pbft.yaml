format: 1
lab: generals
title: Three phases for one write
about: Four replicas check that the primary has given all of them the same number for a request, and then execute it.
topic: replicas
seed: 1
servers: 4
speed: 0.024
setup: { network: { latency: 20ms }, config: { problem: replicas } }
script:
  - at: 0ms
    title: The primary r0 gives each request a number, but it might be lying.
    say: PBFT keeps four replicas equal, even if one of them is a traitor.
    do: { write: x = 1, client: c1, as: first }
  - at: 42ms
    title: So the replicas tell each other what they heard, and then confirm it.
    say: Each round needs three matching votes out of four.
  - at: 95ms
    title: All four execute x = 1 as number 1, and reply to the client.
    say: "Two matching replies are proof enough. Try this: let r0 lie."
    pause: true
expect:
  - first succeeded
  - always no violation
until: 1s
