# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Callers that forget
about: "Callers that empty their lists when the registry is silent fail every request, although every instance is well."
seed: 1
setup: { mistakes: [forgetOnSilence] }
script:
  - { at: 2s, title: "The callers lose the registry.", do: { cut: c1 c2 | r1 r2 r3 } }
expect:
  - violation of "Silence Is No Answer"
  - 100 requests failed
until: 20s
