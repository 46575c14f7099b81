# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: DHCP
about: "A new machine broadcasts, and learns its address and the registry’s. It believes whoever answers first, and nobody hears it from another zone."
seed: 1
speed: 0.6
setup: { preset: lecture, config: { demo: dhcp } }
script:
  - { at: 0s, title: "h1 has no address, so it broadcasts.", do: { crash: rogue } }
  - { when: h1 shows ready, title: h1 has an address and knows where the registry is., do: { restart: rogue } }
  - { when: h2 shows misled, title: A wrong server answered h2 first. }
  - { at: 6s, title: "h3 is in another zone, and its broadcast reaches nobody." }
expect:
  - h1 shows ready and h2 shows misled
  - always (h3 shows new or h3 shows asking)
until: 10s
