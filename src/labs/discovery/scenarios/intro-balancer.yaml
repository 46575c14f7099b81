# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A load balancer
about: "Callers know only a load balancer, which checks the instances itself."
question: Can one fixed address hide every change?
seed: 14
speed: 1.2
fixedSeed: true
setup: { preset: lecture, config: { lookup: balancer } }
script:
  - at: 0s
    title: "The callers know only one address: the load balancer’s."
    say: It passes each request to an instance of the service foo.
  - at: 1500ms
    title: Instance f2 dies, and some requests fail.
    say: The load balancer drops an instance after three failed health checks.
    do: { stop: f2 }
  - when: not lb1 knows f2
    delay: 700ms
    pause: true
    title: f2 failed three health checks, so the load balancer dropped it.
    say: "The callers had to change nothing. Try this: crash lb1. Who can still reach the instances?"
answers:
  - after: { crash: lb1 }
    when: c1 has a stale address
    delay: 2500ms
    title: Nobody. f1 and f3 are running, but every request fails.
    say: One load balancer is a single point of failure. With two, callers must find out which is alive.
  - after: { replace: f2 }
    when: lb1 knows f2
    delay: 1s
    title: The new f2 has passed two checks, and gets requests at its new address.
    say: Requests failed only while the load balancer held the stale address.
expect:
  - not lb1 knows f2 within 9s
  - always not 20 requests failed
until: 40s
