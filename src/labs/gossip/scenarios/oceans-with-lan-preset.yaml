format: 1
lab: gossip
title: Over oceans with the LAN preset
about: memberlist’s LAN settings run on a network with high latency and 2% packet loss. They find a crash quickly, but healthy servers flap between alive and suspected.
keywords: [flapping, high latency, WAN, across regions, no acks received, probe timeout, false positive, nodes marked failed then rejoin, randomly up and down, DefaultLANConfig, round-trip time]
question: Why do healthy servers keep being suspected on a slow network?
conclusion: The timeouts are too short for the network, so late answers look like crashes. g6 had answered, but just too late. With longer timeouts, nobody was suspected.
cause: { at: 29454ms, shown: true }
stage: { show: [totals], hide: [record] }
evidence:
  - label: Waiting 5 s for an answer (WAN)
    at: 29780ms
    run:
      setup: { config: { probeInterval: 5s, probeTimeout: 3s, gossipInterval: 500ms, gossipNodes: 4, suspicionMult: 6, pushPullInterval: 60s, gossipToTheDead: 60s } }
      script: []
      until: 150s
      expect: [always nobody suspects anybody]
  - { label: Waiting 1 s for an answer (LAN), at: 29780ms }
listed: 12
topic: failure detection
seed: 1
# The outcome depends on whom the servers pick at random.
fixedSeed: true
servers: 12
setup:
  config: { probeInterval: 1s, probeTimeout: 500ms, gossipInterval: 200ms, gossipNodes: 3, suspicionMult: 4, pushPullInterval: 30s, gossipToTheDead: 30s }
  network: { latency: { logNormal: { median: 180ms, sigma: 0.7 } }, loss: 0.02 }
script:
  - at: 1s
    title: These servers are far apart, but use timeouts for one data centre.
    say: They expect an answer within 1 s, and some take longer.
  - when: 1 suspicions were raised
    shownAfter: 500ms
    title: A healthy server is suspected, because no answer came in time.
    say: It must refute that, by announcing that it is alive.
  - at: 30s
    shownAfter: 0ms
    title: Now g12 really crashes.
    do: { crash: g12 }
  - when: 11 servers believe g12 is dead
    title: All know of the crash within 7 s.
    say: Short timeouts find real crashes quickly.
  - at: 75s
    title: But the false alarms have never stopped.
captions:
  - at: 0ms
    title: Twelve healthy servers check each other with pings.
    say: A server whose answer does not come in time is suspected.
  - at: end
    title: With longer timeouts, the same network raises no false alarm.
expect:
  - { text: Healthy servers are accused before anybody crashes, expect: 3 accusations were refuted within 30s }
  - { text: The crash is found within 20 s, expect: 11 servers believe g12 is dead, after: 30s, within: 20s }
  - always no violation
  - { text: The survivors refute 11 false alarms, expect: 11 accusations were refuted within 75s }
until: 80s
