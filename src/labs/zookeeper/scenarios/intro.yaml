# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: A lock passes on
topic: locks
seed: 1
about: Three workers queue for a lock. The holder crashes, its session expires, and a watch wakes the next worker.
question: How does a lock pass on when its holder dies?
speed: 2
script:
  - { at: 0s, title: Three workers ask ZooKeeper for the same lock., say: "Each creates a numbered znode, a tiny file. The lowest number holds the lock." }
  - at: 2600ms
    title: c1 crashes while it holds the lock.
    say: Nobody is told. Its heartbeats stop, and its session runs down.
    do: { crash: c1 }
  - when: /lock has 2 children
    delay: 36ms
    title: c1’s session has expired, so its znode is deleted and a watch wakes c2.
    say: Only c2 watches that znode, so c3 sleeps on.
  - when: c2 holds /lock
    delay: 1200ms
    title: c1’s session expired, so the lock passed to c2, the next in the queue.
    say: "Try this: pause c2, as a long garbage collection would. Can two workers hold the lock at once?"
    pause: true
answers:
  - after: { pause: c2 }
    when: 2 clients hold /lock
    delay: 1200ms
    title: Yes. c3 has the lock now, and the frozen c2 still believes that it has it.
    say: "c2’s session expired while it slept. Try this: resume c2. Can it still write to the store?"
  - after: [{ pause: c2 }, { resume: c2 }]
    when: the store refused c2
    delay: 1ms
    title: No. The store refuses c2’s write, because it has seen c3’s higher number.
    say: That number is a fencing token. A lock alone cannot stop a paused holder.
expect: [c2 holds /lock, always not 2 clients hold /lock, always c3 got 0 events]
until: 13s
