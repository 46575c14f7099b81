# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: A lock passes on
topic: locks
seed: 1
about: Three workers queue for a lock. The holder crashes, its session expires, and a watch wakes the next worker.
speed: 2
script:
  - { at: 0s, title: Three workers ask ZooKeeper for the same lock., say: Each creates a numbered znode. The lowest number holds the lock. }
  - at: 2600ms
    title: c1 crashes while it holds the lock.
    say: Nobody is told. Its heartbeats stop, and its session runs down.
    do: { crash: c1 }
  - when: /lock has 2 children
    delay: 36ms
    title: c1’s session has expired, so its znode is deleted and a watch wakes c2.
    say: "Try this: play on, then pause c2 until c3 takes over. Can two workers hold the lock at once?"
    pause: true
expect: [c2 holds /lock, always not 2 clients hold /lock, always c3 got 0 events]
until: 13s
