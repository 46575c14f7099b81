# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: A registry tells its watchers
about: "A health check fails, the catalogue changes, and blocking queries bring the news to every caller at once."
question: What if a registry tells callers of every change?
seed: 25
speed: 0.8
fixedSeed: true
setup: { preset: lecture, config: { lookup: watch } }
script:
  - at: 0s
    title: Each caller asks the registry to tell it when the service foo changes.
    say: The question stays open until then. It is called a blocking query.
  - { at: 1500ms, title: Instance f2 dies., say: Requests to it fail until its next health check., do: { stop: f2 } }
  - when: f2 is listed as critical
    title: f2 has failed its health check. The registry tells both callers at once.
  - when: not c1 knows f2 and not c2 knows f2
    delay: 675ms
    pause: true
    title: f2 failed its health check, and the registry told both callers at once.
    say: "Try this: stop the registry. Do the requests stop too?"
answers:
  - after: { crash: r1 }
    also: [{ crash: r2 }, { crash: r3 }]
    when: not there is a leader
    delay: 4s
    title: No. The registry is down, and requests go on.
    say: "Callers keep their last list and call the instances directly. Try this: replace f2. Do they find it?"
  - after: [{ crash: r1 }, { replace: f2 }]
    when: not c1 knows f2
    delay: 4s
    title: No. The new f2 is healthy, but without the registry nobody hears of it.
    say: An outage of the registry stops changes, not requests.
  - after: { replace: f2 }
    when: c1 knows f2 and c2 knows f2
    delay: 1s
    title: The new f2 has passed its check, and both callers have its new address.
    say: "Requests failed only while they held the stale one. Try this: stop the registry."
  - after: [{ replace: f2 }, { crash: r1 }]
    also: [{ crash: r2 }, { crash: r3 }]
    when: not there is a leader
    delay: 4s
    title: The registry is down, and requests go on.
    say: Callers keep their last list and call the instances directly. They only miss changes.
expect:
  - not c1 knows f2 and not c2 knows f2 within 7s
until: 40s
