format: 1
lab: dataflow
title: A reducer runs after the maps
seed: 1
servers: 4
setup:
  config: { system: mapreduce, text: "ebony raven\nraven said" }
expect:
  - always not w1 runs reducer 0 within 500ms
  - w1 runs reducer 0 or w2 runs reducer 0 or w3 runs reducer 0 or w4 runs reducer 0 within 6s
until: 6s
