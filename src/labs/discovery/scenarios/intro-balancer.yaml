# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A load balancer
about: "Callers know only a load balancer, which checks the instances itself."
seed: 1
speed: 1
fixedSeed: true
setup: { preset: lecture, config: { lookup: balancer } }
script:
  - { at: 0s, title: "The callers know one address: the load balancer’s.", say: "It passes each request to an instance." }
  - { at: 1500ms, title: "Instance f2 dies.", say: "Nobody is told.", do: { stop: f2 } }
  - { when: 2 requests failed and not lb1 calls f2 }
  - { when: lb1 calls f2, delay: 95ms, pause: true, title: "f2 has died. The load balancer will drop it after three failed checks.", say: "Try this: play on, then crash the load balancer. Who can still reach foo?" }
expect:
  - not lb1 knows f2 within 9s
  - always not 20 requests failed
until: 40s
