# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: A tree on three servers
topic: znodes
seed: 1
about: Every server holds the whole tree. A write reaches them at different times, and a read asks only one.
question: Can a read from ZooKeeper return old data?
speed: 0.25
setup: { config: { topic: znodes } }
script:
  - at: 0s
    title: Every server holds its own copy of a tree of znodes, which are like tiny files.
    say: Writes go through the leader. Reads stay at the client’s own server.
    do: [{ create: /app, client: c3 }, { create: /app/version = v1, client: c3 }]
  - { when: /app/version exists everywhere, do: { get: /app/version, client: c1, as: first } }
  - when: first succeeded
    title: n2 falls behind, and c3 changes the version.
    say: n1 and n3 are a majority, so the write succeeds without n2.
    do: [{ hold: n3 > n2 }, { set: /app/version = v2, client: c3, as: write }]
  - { when: write succeeded, delay: 80ms, do: { get: /app/version, client: c1, as: fresh } }
  - { when: fresh succeeded, do: { get: /app/version, client: c2, as: read } }
  - when: read succeeded
    title: c2 reads the old v1, because a read asks only its own server.
    say: "A znode, such as /app/version, is like a tiny file. Try this: press Sync to wait for n2, then read again."
    pause: true
  - { when: read succeeded, delay: 300ms, do: { release: all } }
answers:
  - after: { sync: /app/version, client: c2 }
    when: c2#2 succeeded
    title: Sync returns only now that n2 has caught up with the leader.
    say: "Try this: read again."
  - after: [{ sync: /app/version, client: c2 }, { get: /app/version, client: c2 }]
    when: c2#3 returned v2
    title: After the sync, c2 reads v2.
    say: A plain read is fast but may be old. Sync first when you need what others have written.
expect: [read returned v1, fresh returned v2, /app/version is v2 on n2]
until: 4s
