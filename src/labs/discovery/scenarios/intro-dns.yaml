# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A cached DNS answer
about: "DNS drops a dead instance quickly, but callers keep their cached answer until its TTL ends."
seed: 1
speed: 1
fixedSeed: true
setup: { preset: lecture, config: { lookup: dns } }
script:
  - { at: 0s, title: "Callers ask DNS for foo, and keep the answer for 30 s.", say: "That time is the TTL." }
  - { at: 1500ms, title: "Instance f2 dies.", say: "Nobody is told.", do: { stop: f2 } }
  - { when: f2 is listed as critical and not c2 calls f2 }
  - { when: c2 calls f2, delay: 95ms, pause: true, title: "DNS has dropped f2, but c2 still has its address and keeps calling it.", say: "Try this: shorten the TTL. Fewer requests fail. What does it cost?" }
expect:
  - f2 is listed as critical and c2 has a stale address
  - not c2 knows f2
until: 40s
