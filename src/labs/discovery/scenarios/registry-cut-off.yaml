# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: The registry is cut off
about: "Callers keep their lists, so no request fails."
seed: 1
script:
  - { at: 2s, title: "The callers lose the registry.", do: { cut: c1 c2 | r1 r2 r3 } }
expect:
  - always not 1 requests failed
  - 150 requests succeeded
  - always no violation
until: 20s
