# yaml-language-server: $schema=../../../../public/comparison.schema.json
format: 1
title: CAP theorem
question: A server is cut off from the others. Should it still answer?
about: Two stores get the same requests. When the network is cut, one stops answering and the other answers wrongly.
topic: consistency and availability
seed: 1
# The story needs Raft’s leader on the larger side.
fixedSeed: true
servers: 3
speed: 0.15
sides:
  - name: Raft
    lab: raft
    setup: { config: { preVote: true, checkQuorum: true } }
  - name: Ring
    lab: ring
    setup: { config: { n: 3, r: 1, w: 1, sloppyQuorum: true, antiEntropyInterval: 500ms } }
script:
  - at: 1s
    title: Ben saves a price in two stores. Each keeps three copies.
    say: Both stores get the same requests at the same time.
    do: { write: price = 4, via: n3, client: c3 }
  - { at: 1250ms, do: { read: price, via: n1, client: c1, as: whole } }
  - at: 1500ms
    pause: true
    title: Ben saves a price, and Ada reads it. Both stores get it right.
    say: The same story plays in two kinds of store. As long as the network works, they agree.
    next: Now cut off n1
  - at: 1510ms
    title: n1 is cut off, and Ben raises the price to 9.
    say: n2 and n3 can still reach each other.
    do: { cut: n1 | n2 n3 }
  - { at: 1700ms, do: { write: price = 9, via: n3, client: c3, as: larger } }
  - at: 2000ms
    pause: true
    title: Ben has raised the price to 9. The news cannot reach n1.
    say: In both stores n1 still holds 4, and it is the only server that Ada can reach.
    next: Let Ada ask again
  - at: 2010ms
    title: Ada asks n1 for the price.
    say: n1 can give an answer that may be old, or none.
    do: { read: price, via: n1, client: c1, as: smaller }
  - at: 2650ms
    pause: true
    title: Ada gets no answer, or an old one. No store can avoid both.
    say: "Consistent means never out of date; available means always answering. Try this: heal the network."
    button: Heal
expect:
  - whole returned 4
  - larger returned ok
  - { expect: smaller is unknown, in: Raft }
  - { expect: smaller returned 4, in: Ring }
until: 5s
