format: 1
lab: dataflow
title: Workers compute and cache
seed: 1
servers: 4
setup:
  config: { system: rdd, program: count, cache: true, text: "ebony raven\nraven said\nthis bird", blockTime: 600ms }
  network: { latency: 40ms }
expect:
  - w1 runs map 1 and not w1 has cached partition 1 within 600ms
  - w1 has cached partition 1 within 2s
until: 3s
