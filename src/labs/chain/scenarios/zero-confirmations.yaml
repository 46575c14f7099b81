# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Zero confirmations
question: Is it safe to accept a payment that is not in a block yet?
conclusion: No, the buyer can still spend the same coin again with a higher fee. The miners took that second payment, so the merchant has shipped and is not paid.
about: The merchant ships as soon as it sees the payment. The buyer replaces it with a higher fee.
keywords: [unconfirmed transaction, 0-conf, replace by fee, RBF, mempool, double spend]
listed: 7
topic: attacks
seed: 1
fixedSeed: true
speed: 2
setup: { config: { topic: attacks, confirmations: 0 } }
script:
  - { at: 1s, title: The buyer pays the merchant 10 coins., do: { pay: 10 coins } }
  - { when: the merchant shipped, shownAfter: 700ms, title: "The merchant ships, and the buyer spends the coin again.", do: { takeBack: c1 } }
expect: [the merchant lost a payment, always not payment p1 has 1 confirmations on n2]
until: 60s
