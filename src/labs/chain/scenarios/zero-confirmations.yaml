# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Zero confirmations
about: The merchant ships as soon as it sees the payment. The buyer replaces it with a higher fee.
topic: attacks
seed: 1
fixedSeed: true
speed: 2
setup: { config: { topic: attacks, confirmations: 0 } }
script:
  - { at: 1s, title: The buyer pays., do: { pay: 10 coins } }
  - { when: the merchant shipped, title: "The merchant ships, and the buyer spends the coin again.", do: { takeBack: c1 } }
expect: [the merchant lost a payment, always not payment p1 has 1 confirmations on n2]
until: 60s
