# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A cached DNS answer
about: "DNS drops a dead instance quickly, but callers keep their cached answer until its TTL ends."
question: How long does a caller remember a dead address?
seed: 1400
speed: 0.9
fixedSeed: true
setup: { preset: lecture, config: { lookup: dns } }
script:
  - at: 0s
    title: Callers ask DNS where the service foo is, and keep the answer for 30 s.
    say: That time is the TTL, the time to live.
  - { at: 1500ms, title: Instance f2 dies., say: DNS drops it when its health check fails., do: { stop: f2 } }
  - { when: not c2 knows f2 and not c1 calls f2 }
  - when: c1 calls f2
    delay: 95ms
    pause: true
    title: f2 has died, but c1 still has its address cached and keeps calling it.
    say: "An answer is kept for its time to live (TTL), 30 s. Try this: set the TTL to 5 s. What does it cost?"
answers:
  - after: { configure: { dnsTtl: 5s } }
    when: not c1 knows f2
    delay: 500ms
    title: More lookups. From now on, c1 asks DNS every 5 s instead of every 30 s.
    say: It will drop a dead address sooner. But old answers still last their 30 s, so lower a TTL early.
  - after: { replace: f2 }
    when: 1 instances were replaced
    delay: 100ms
    title: "Requests still fail: DNS has the new address, but c1 has cached the old one."
    say: Each caller learns of the replacement only when its TTL runs out.
expect:
  - f2 is listed as critical and c1 has a stale address
  - not c1 knows f2
until: 40s
