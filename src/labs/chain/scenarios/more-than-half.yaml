# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: More than half
about: With 70 % of the hash power, an attacker undoes even 20 confirmations.
topic: attacks
seed: 1
speed: 10
setup: { config: { topic: attacks, power: 70, window: 2016, confirmations: 20 } }
script:
  - { at: 1s, title: n6 pays the merchant and mines in secret., do: { strategy: n6 doubleSpend } }
expect: [the merchant lost a payment, payment n6p1 lost 20 confirmations]
until: 1500s
