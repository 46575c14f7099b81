format: 1
lab: clocks
title: Alice asks for the time
seed: 1
servers: 1
setup:
  config: { plan: none, sync: single, timeServers: 1, burst: false }
  clocks: { offset: 0ms, driftPpm: 0 }
  network: { latency: 4ms }
expect:
  - always not alice has asked for the time within 90ms
  - ntp1 holds a request and alice has asked for the time within 111ms
until: 111ms
