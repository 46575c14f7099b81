format: 1
lab: generals
title: A two-faced commander
about: The commander tells L2 to retreat and the others to attack. The lieutenants compare orders, and all attack.
topic: generals
seed: 1
servers: 4
speed: 0.04
setup: { network: { latency: 36ms }, config: { problem: oral, liars: C split } }
script:
  - at: 0ms
    title: The commander is a traitor, and will give different orders.
    say: The loyal lieutenants must still all do the same.
  - at: 140ms
    title: Each lieutenant tells the others what it heard.
    say: Then each follows the majority of its three reports.
  - when: the loyal lieutenants agree
    title: C told L2 to retreat, but the lieutenants compared orders and all attack.
    say: "You are the traitor. Try this: click an order to change it. Can you split them?"
    pause: true
expect:
  - the loyal lieutenants agree and L2 decides to attack
  - always no violation
until: 1s
