# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A registry tells its watchers
about: "A health check fails, the catalogue changes, and blocking queries bring the news to every caller at once."
seed: 1
speed: 1
fixedSeed: true
setup: { preset: lecture, config: { lookup: watch } }
script:
  - { at: 0s, title: "Each caller keeps a blocking query open at the registry.", say: "The registry answers it when foo changes." }
  - { at: 1500ms, title: "Instance f2 dies.", say: "Nobody is told.", do: { stop: f2 } }
  - { when: f2 is listed as critical, delay: 95ms, pause: true, title: "f2 has failed its health check, and the registry tells every caller at once.", say: "Try this: stop the registry. Do the requests stop too?" }
expect:
  - not c1 knows f2 and not c2 knows f2 within 7s
until: 40s
