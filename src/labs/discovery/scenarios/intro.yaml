# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Addresses in the code
about: "An instance dies, and callers with hard-coded addresses call it forever."
question: How does a caller know where a service runs?
seed: 1
speed: 0.7
fixedSeed: true
setup: { preset: lecture, config: { lookup: hardcoded } }
script:
  - at: 0s
    title: A service named foo runs as three copies, called instances.
    say: Two callers use it. Its three addresses are written into their code.
  - { at: 1500ms, title: Instance f2 dies., say: Nobody tells the callers., do: { stop: f2 } }
  - { when: 2 requests failed and not c1 calls f2 }
  - when: c1 calls f2
    delay: 95ms
    pause: true
    title: "f2 has died, but its address is in the code: one request in three fails."
    say: "f1, f2 and f3 are copies of a service named foo. Try this: replace f2. Do the failures stop?"
answers:
  - after: { replace: f2 }
    when: 6 requests failed and c1 calls f2
    delay: 95ms
    title: No. The new f2 has a new address, and the callers still call the old one.
    say: Only a new release corrects this stale address. Press Compare, or go on to Config file.
expect:
  - 30 requests failed
  - c1 has a stale address
until: 40s
