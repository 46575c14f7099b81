# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Addresses in a file
about: "A file is rewritten every 30 minutes, so a dead address stays in it for up to that long."
seed: 1
speed: 1
fixedSeed: true
setup: { preset: lecture, config: { lookup: configured } }
script:
  - { at: 0s, title: "Each caller reads foo’s addresses from a file.", say: "A tool rewrites the file every 30 minutes." }
  - { at: 1500ms, title: "Instance f2 dies.", say: "Nobody is told.", do: { stop: f2 } }
  - { when: 2 requests failed and not c1 calls f2 }
  - { when: c1 calls f2, delay: 95ms, pause: true, title: "f2 has died, and the callers’ files will not say so for many minutes.", say: "Try this: rewrite the files now, once f2 has failed its health check." }
expect:
  - 30 requests failed
  - f2 is listed as critical
until: 40s
