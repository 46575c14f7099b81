# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: Both sides go on
about: The small side of a cut confirms a payment many times. After healing, all those confirmations are gone.
topic: forks
seed: 1
speed: 30
script:
  - { at: 1s, title: n1 and n2 are cut off for 20 minutes., do: [{ cut: n1 n2 | others }, { pay: 10 coins, as: paid }] }
  - { at: 1201s, title: The cut heals., do: { heal: all } }
expect: [payment p1 has 6 confirmations on n1 within 1200s, payment p1 lost 6 confirmations, payment p1 has 1 confirmations on n6]
until: 1500s
