format: 1
lab: generals
title: Three phases for one write
about: Four replicas check that the primary has given all of them the same number for a request, and then execute it.
question: How can four clerks keep the same book, if one may lie?
topic: replicas
seed: 1
servers: 4
speed: 0.019
setup: { network: { latency: 20ms }, config: { problem: replicas, patience: 84ms } }
script:
  - at: 0ms
    title: Four clerks, the replicas, each keep a copy of one book.
    say: Ada gives a new price to r0, the primary, who leads them.
    do: { write: price = $5, client: c1, as: first }
  - at: 42500us
    title: Ada asks the head clerk, r0. It tells the others what to write.
    say: "Nobody writes yet: r0, called the primary, might have told each of them something different."
    pause: true
    next: Let them compare
    why: "Each clerk is a server, called a replica, and its book is its log of requests. The primary chooses the line for each request and tells the others, the backups. PBFT calls this message pre-prepare.\nA backup sees only its own copy of it, so it cannot trust it yet."
  - at: 63500us
    title: Every clerk tells the others what it heard. All four heard $5.
    say: "Three matching reports make a clerk ready. But it must not write alone: are the others ready too?"
    pause: true
    next: Let them confirm
    why: "These reports are called prepare messages. A clerk needs three that match, counting the primary’s word and its own.\nTwo different prices cannot both get three of four: the two groups would share two clerks. At least one of them is honest, and reports only one price."
  - when: first succeeded
    title: Every clerk hears that the others are ready, and writes $5 in its book.
    say: "That is PBFT with an honest primary. Try this: let r0 lie. Will the books differ?"
    pause: true
    button: Let r0 lie
    why: "“I am ready” is the commit message. A clerk writes once three are ready. Then enough honest clerks know the line that it survives, even if the primary is replaced.\nPBFT stands for Practical Byzantine Fault Tolerance. A Byzantine fault is a server that may say anything."
answers:
  - after: { traitor: r0 split }
    also: [{ write: price = $10, client: c1 }]
    when: r2 has executed 2 requests
    delay: 1ms
    title: "No: r0 lied to r2, but all four books still get Ada’s new price, $10."
    say: The lie never got three matching reports, so r2 refused it and copied the agreed line.
    why: "Ada asked for $10. r0 passed that on to r1 and r3, but gave r2 her old request, $5. Only r0 and r2 stood for $5, so r2 never became ready. It later asked the others, and trusted two equal answers.\nFour replicas survive one liar. In general, f liars take 3f + 1 replicas."
expect:
  - first succeeded
  - always no violation
until: 1s
