format: 1
lab: ring
title: 500 virtual nodes
seed: 1
servers: 4
picture: copies
setup: { config: { tokens: 500 } }
script:
  - { at: 10ms, do: { write: cart = milk } }
expect:
  - always no violation
until: 1s
