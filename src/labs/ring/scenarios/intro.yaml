# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: ring
title: A key finds its servers
about: A key is hashed onto the ring, and belongs to the next server clockwise. A new server takes over only one arc.
question: How can we add a server without reshuffling all the data?
topic: placement
seed: 1
servers: 4
speed: 0.03
setup:
  config: { n: 1, r: 1, w: 1, tokens: 1, hash: md5, routing: owner, gossipInterval: 30ms }
  network: { latency: 15ms }
  disk: { sync: 0.1ms }

script:
  - at: 0ms
    title: A client stores a piece of data under the key “thyme”.
    say: A hash function turns any key into a number, here from 0 to 99.
    do: { write: thyme = 2kg, as: thyme }
  - at: 60ms
    title: The hash of “thyme” is 5, and the next server clockwise is n2.
    say: A key is the name of a piece of data. The four servers got their places by hashing too.
    why: >-
      A hash function always turns the same name into the same number, and scatters different names evenly. Bend the
      range of numbers into a circle, and both keys and servers get a place on it. Any client can then work out where
      a key lives, without asking a directory. The dial shows the range as 0 to 99.
    pause: true
    next: Store more keys
  - at: 61ms
    title: Eleven more keys are hashed onto the ring.
    say: Each takes the colour of its owner, the next server clockwise.
    do:
      - write: mango = 2
      - write: tea = 3
      - write: rice = 4
      - write: kale = 5
      - write: rye = 6
      - write: mint = 7
      - write: lime = 8
      - write: apple = 9
      - write: bean = 1
      - write: fig = 2
      - write: corn = 3
  - at: 130ms
    title: Each server owns the arc before it, with all the keys on that arc.
    say: "Try this: add a fifth server. How many of the 12 keys change owner?"
    why: >-
      Every key between two servers walks clockwise to the same one, so a server owns the whole arc before it. The
      arcs differ in length because the servers’ places are random. Real systems give each server many places (virtual
      nodes) to even that out, and keep copies of each key on the next servers clockwise.
    pause: true
    button: Add a server

answers:
  - after: { join: n5 }
    when: n5 is in the ring
    delay: 5ms
    meanwhile: n5 is hashed onto the ring, and fetches the keys on its arc.
    title: "Only two: n5 takes mango and thyme from n2. The other ten stay."
    say: The ring is called consistent hashing. Dealing keys out by remainder (mod) would move most of them.
    why: >-
      n5 lands between n1 and n2. Only the keys between n1 and n5 now meet another server first. The obvious way,
      without a ring, is to divide a key’s hash by the number of servers and take the remainder (mod). Going from four
      servers to five then changes about four remainders in five.

expect:
  - { text: The write succeeds, expect: thyme was written }
  - { text: The next server clockwise has it, expect: n2 holds thyme = 2kg }
  - always no violation
until: 500ms
