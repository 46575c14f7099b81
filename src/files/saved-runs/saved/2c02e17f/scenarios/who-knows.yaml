format: 1
lab: gossip
title: News reaches g4 on a ping
seed: 1
servers: 8
setup: { config: { gossipInterval: 0ms } }
script:
  - { at: 1s, do: { tell: news, to: g1 } }
expect:
  - always not g4 knows news within 1s
  - g4 knows news within 10s
until: 10s
