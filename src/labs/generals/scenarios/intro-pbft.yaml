format: 1
lab: generals
title: Three phases for one write
about: Four replicas check that the primary has given all of them the same number for a request, and then execute it.
question: How can four clerks keep the same book, if one may lie?
topic: replicas
seed: 1
servers: 4
speed: 0.019
setup: { network: { latency: 20ms }, config: { problem: replicas, patience: 70ms } }
script:
  - at: 0ms
    title: Four clerks, the replicas, each keep a copy of one book.
    say: Ada gives a new price to their leader, r0.
    do: { write: price = $5, client: c1, as: first }
  - at: 42500us
    title: The leader, r0, tells the other clerks what to write next.
    say: "Nobody writes yet: a lying leader could tell each of them something different."
    pause: true
    next: Let them compare
  - at: 63500us
    title: Every clerk tells the others what it heard. All four heard $5.
    say: Three that match are enough. But no clerk knows yet whether the others got that far.
    pause: true
    next: Let them confirm
  - when: first succeeded
    title: Each says “I am ready”, hears the same from the others, and writes $5.
    say: "That is PBFT with an honest leader. Try this: let r0 lie. Will the books differ?"
    pause: true
    button: Let r0 lie
answers:
  - after: { traitor: r0 split }
    also: [{ write: price = $10, client: c1 }]
    when: r2 has executed 2 requests
    delay: 1ms
    title: "No: Ada asked for $10 and r0 told r2 $5, but that lie never got 3 matches."
    say: r2 refused to write it, and copied $10 from the others. Four replicas survive one liar.
expect:
  - first succeeded
  - always no violation
until: 1s
