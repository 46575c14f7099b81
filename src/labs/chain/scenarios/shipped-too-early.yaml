# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Shipped too early
about: The merchant waits for one confirmation, and an attacker with 30 % takes the coin back.
topic: attacks
seed: 3
fixedSeed: true
speed: 10
setup: { config: { topic: attacks, power: 30, window: 2016, confirmations: 1 } }
script:
  - { at: 1s, title: n6 pays the merchant and mines in secret., do: { strategy: n6 doubleSpend } }
expect: [the merchant lost a payment within 90s]
until: 120s
