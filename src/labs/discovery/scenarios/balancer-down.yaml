# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: The load balancer dies
about: "Every instance runs, and every request fails."
seed: 1
setup: { config: { lookup: balancer } }
script:
  - { at: 2s, title: "The load balancer crashes.", do: { crash: lb1 } }
expect:
  - 60 requests failed
  - always not 25 requests succeeded
until: 10s
