format: 1
lab: generals
title: A lying primary at the box office
about: The primary tells the replicas different orders for two requests. They compare, and all write the same order.
question: Can four clerks agree who came first, if one of them lies?
topic: replicas
seed: 1
servers: 4
speed: 0.016
setup: { network: { latency: 20ms }, config: { problem: replicas } }
script:
  - at: 0ms
    title: Ada and Ben both want to be first on the ticket list.
    say: Each clerk keeps a copy of that list in a book. The books must all match.
    do: [{ traitor: r0 split }, { write: ticket = Ada, client: c1, as: ada }, { write: ticket = Ben, client: c2, as: ben }]
  - at: 42500us
    title: The head clerk, r0, says whose name goes on line 1. But it lies to r2.
    say: Each clerk keeps its own copy of the ticket list. If they simply believed r0, the copies would differ.
    pause: true
    next: Let them compare
    why: "Each clerk is a server, called a replica, and its book is its log of requests. The head clerk, the primary, chooses each request’s line and tells the others, the backups. That message is the pre-prepare.\nA backup sees only its own copy of it, so it cannot trust it yet."
  - at: 63500us
    title: The clerks tell each other what they heard. Only “Ada” gets three.
    say: "Two names can never both get three of four: an honest clerk would have to say both."
    pause: true
    next: Let them confirm
    why: "These reports are called prepare messages. A clerk is ready when three match, counting the primary’s word and its own.\nTwo groups of three among four clerks share two of them. At most one of those lies, and the honest one reports only one name. Such a group is called a quorum."
  - at: 84500us
    title: r1 and r3 hear that three clerks are ready, and write “Ada” on line 1.
    say: Had r1 been the only one ready, the rest could still have chosen Ben later. With three ready, they cannot.
    pause: true
    next: Let r2 catch up
    why: "“I am ready” is the commit message. A new primary must ask three clerks what they were ready for. If only one was ready, it may miss that one and give line 1 to Ben.\nOf three ready clerks at least two are honest, so any three include one who remembers. Ben gets line 2 in the same way."
  - at: 87ms
    title: r2 sees that the others went ahead, and asks them for copies.
    say: One copy could be a lie. Two equal ones cannot both be.
    do: { fire: r2 fetch }
  - when: r2 has executed 2 requests
    delay: 500us
    title: "The choice is final, so r2 can safely copy it. All books agree."
    say: "This is Practical Byzantine Fault Tolerance (PBFT). Try this: what if r1 lies too?"
    pause: true
    button: Replay with two liars
    why: "With at most one liar, two equal copies include an honest one. So r2 can trust them.\nA Byzantine fault is a server that may say anything. PBFT survives one among four replicas. In general, f liars take 3f + 1 replicas."
expect:
  - ada succeeded and ben succeeded
  - request "ticket = Ada" has number 1 on r2
  - always no violation
until: 1s
