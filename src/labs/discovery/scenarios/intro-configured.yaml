# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: discovery
title: Addresses in a file
about: "A file is rewritten every 30 minutes, so a dead address stays in it for up to that long."
question: Is a file of addresses fresh enough?
seed: 35
speed: 0.8
fixedSeed: true
setup: { preset: lecture, config: { lookup: configured } }
script:
  - at: 0s
    title: Each caller reads the addresses of the service foo from a file.
    say: A tool rewrites the files from an inventory every 30 minutes.
  - { at: 1500ms, title: Instance f2 dies., say: Its next health check will fail., do: { stop: f2 } }
  - { when: f2 is listed as critical and not c1 calls f2 }
  - when: c1 calls f2
    delay: 95ms
    pause: true
    title: The inventory knows that f2 died, but the files stay stale for many minutes.
    say: "Try this: rewrite the files now. Do the failures stop?"
answers:
  - after: { fire: c1 file }
    also: { fire: c2 file }
    when: not c1 knows f2 and not c2 knows f2
    delay: 1s
    title: Yes. The new files leave f2 out, until the next change makes them stale.
    say: "Try this: replace f2. Do the callers use it?"
  - after: [{ fire: c1 file }, { replace: f2 }]
    when: 1 instances were replaced
    delay: 500ms
    title: No. The new f2 is healthy, but it stays idle until the next rewrite.
    say: A file is only as fresh as its last rewrite.
  - after: { replace: f2 }
    when: 1 instances were replaced and c1 calls f2
    delay: 95ms
    title: "Requests still fail: the new f2 is at 10.0.1.12, and the files say 10.0.0.12."
    say: The stale address stays until the files are rewritten.
expect:
  - 30 requests failed
  - f2 is listed as critical
until: 40s
