format: 1
lab: generals
title: A request prepares
seed: 1
setup: { config: { problem: replicas }, network: { latency: 20ms, loss: 0 } }
script:
  - { at: 0ms, do: { write: ticket = Ada, client: c1 } }
expect:
  - always not r1 has a certificate for "ticket = Ada" within 30ms
  - r1 has a certificate for "ticket = Ada" within 200ms
until: 200ms
