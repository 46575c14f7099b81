# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: A chain of hashes
about: Miners search nonces with real SHA-256. Then a payment in an old block is changed, and every later block breaks.
topic: proof of work
seed: 12
fixedSeed: true
speed: 8
setup: { config: { topic: work } }
script:
  - { at: 0s, title: Six miners race for a hash that starts with 00., say: Each try hashes a real header with a new nonce. About one in 256 wins., do: { pay: 10 coins } }
  - { when: n1 has 2 blocks, title: Each block holds the hash of the block before it., say: That link is part of what the miners hash., do: { pay: 7 coins } }
  - when: n1 has 4 blocks
    delay: 1s
    title: n1 changes an old payment from 10 to 1, and every later block breaks.
    say: "Try this: press Mine again until the copy is valid. Does the network follow it?"
    do: { edit: n1 1 }
    pause: true
expect: [payment p1 has 4 confirmations on n1 and n1 has 4 broken blocks within 36s, not n1 has 4 blocks within 22s, n1 has 1 blocks within 9s]
until: 70s
