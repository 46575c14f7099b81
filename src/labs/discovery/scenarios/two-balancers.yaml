# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Two load balancers
about: "Half of the requests fail until the callers eject the dead one. Load balancers need discovery themselves."
seed: 1
setup: { config: { lookup: balancer, balancers: 2, ejection: true } }
script:
  - { at: 2s, title: "One load balancer crashes.", do: { crash: lb1 } }
expect:
  - c1 has ejected 1 addresses
  - always not 20 requests failed
until: 20s
