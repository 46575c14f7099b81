# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Ejection without a limit
about: "When all instances fail for a moment, callers eject them all and have no address left."
seed: 1
setup: { config: { ejection: true }, mistakes: [ejectAll] }
script:
  - { at: 1s, do: [{ behave: f1 grey }, { behave: f2 grey }, { behave: f3 grey }] }
expect:
  - violation of "Some Stay In"
  - c1 has ejected 3 addresses
until: 8s
