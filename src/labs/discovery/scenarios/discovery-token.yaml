# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: The registry’s own beginning
about: "New etcd servers enrol under a token and wait until three are there. A fourth is refused. This is for the first start only."
seed: 1
speed: 0.6
setup: { preset: lecture, config: { demo: token } }
script:
  - { at: 0s, title: Each new server knows only a token and where to enrol it. }
  - { when: e1 shows member, title: Three have enrolled and know each other. }
  - { when: e4 shows refused, title: The fourth is told that the cluster is full. }
expect:
  - e1 shows member and e2 shows member and e3 shows member
  - e4 shows refused
until: 9s
