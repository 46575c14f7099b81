# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: gossip
title: Apart for good
about: |
  One cut, healed again, and nothing else. Two minutes after the start the network is whole, and yet the servers are **two clusters**
  that know nothing of each other. What is dead is told the news for 30 s, and then forgotten.
topic: failure detection
difficulty: medium
seed: 1
servers: 6
setup:
  config: { pushPullInterval: 30s }
challenge:
  goal:
    text: From 2 min to 2 min 20 s there are two clusters, and no link is cut
    expect: always (there are 2 clusters and nothing is cut)
    after: 2min
    within: 20s
  tools: { cut: 1 }
  why: >-
    Each side declared the other dead and later forgot it. Servers gossip only with members that they know, so
    healing the network is not enough: one must join again.
  hints:
    - How long do the dead hear what is said about them?
    - A short cut heals by itself. Wait until each side has forgotten the other.
until: 145s
