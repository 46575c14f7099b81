# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: An empty DNS answer
about: "A slow publisher writes its old plan over a newer one, and the clean-up deletes it. Compare-and-set prevents this."
seed: 1
speed: 0.5
fixedSeed: true
setup: { preset: lecture, config: { lookup: dns, demo: publishers }, mistakes: [checkOnce] }
script:
  - { at: 1s, title: "p1 checks that its plan is the newest.", do: { publish: p1 } }
  - { when: p1 shows "plan 3", title: p1 is slow., do: { delay: p1 > zone by 2s } }
  - { at: 2s, title: "p2 applies a newer plan.", do: { publish: p2 } }
expect:
  - violation of "No Older Plan"
  - zone shows empty
until: 8s
