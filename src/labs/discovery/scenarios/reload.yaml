# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A reload that forgets
about: "Reloaded agents forget their last results, and foo has no passing instance until the next checks."
seed: 1
setup: { mistakes: [reloadForgets] }
script:
  - { at: 1s, do: [{ reload: m1 }, { reload: m2 }, { reload: m3 }] }
expect:
  - violation of "Health Needs a Reason"
until: 13s
