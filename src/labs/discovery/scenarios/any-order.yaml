# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Start in any order
about: "Callers and instances start before the registry. Requests fail at first, and then work without a restart."
seed: 1
setup: { config: { coldStart: true } }
script:
  - { at: 0s, title: "The registry is not running yet.", do: [{ crash: r1 }, { crash: r2 }, { crash: r3 }] }
  - { at: 5s, title: "The registry starts last.", do: [{ restart: r1 }, { restart: r2 }, { restart: r3 }] }
expect:
  - 40 requests failed
  - c1 knows f1 and c1 knows f2 and c1 knows f3
  - always no violation
until: 50s
