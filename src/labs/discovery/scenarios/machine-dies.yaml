# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A machine dies
about: "No health check fails, because the agent died too. The registry notices the silence after 5 to 8 s."
seed: 1
script:
  - { at: 2s, title: "Machine m2 loses power, with its agent.", do: [{ crash: m2 }, { crash: f2 }] }
expect:
  - always not f2 is listed as critical within 7s
  - f2 is listed as critical within 10200ms
  - always no violation
until: 12s
