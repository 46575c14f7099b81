# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Six confirmations
about: The same attack with the same luck, but the merchant waits for six. The attacker falls 20 blocks behind and gives up.
topic: attacks
seed: 3
fixedSeed: true
speed: 10
setup: { config: { topic: attacks, power: 30, window: 2016, confirmations: 6 } }
script:
  - { at: 1s, title: n6 pays the merchant and mines in secret., do: { strategy: n6 doubleSpend } }
expect: [the merchant shipped and n6 is honest and n6 has left a branch, always not the merchant lost a payment]
until: 900s
