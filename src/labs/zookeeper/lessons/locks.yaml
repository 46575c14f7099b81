# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: zookeeper
title: Locks and fencing tokens
about: A lock is a queue of ephemeral sequential znodes. A paused holder shows why the lock alone is not enough.
topic: locks
course:
  chapter: "Coordination: ZooKeeper"
  order: 570
  minutes: 6
  question: Can two clients hold the lock at once?
  keywords: [distributed lock, fencing token, leader election, herd effect, lease, mutual exclusion, ZooKeeper]
seed: 1
fixedSeed: true
steps:
  - when: c3 waits for /lock
    title: A lock is a queue
    words: |
      Each worker created an **ephemeral**, **sequential** znode: ZooKeeper numbered it. The lowest number holds the lock.
      Every other worker has a **watch** on the znode before its own.
    notes: ZooKeeper has no lock operation. The same recipe elects a leader.
    questions:
      - ask: c1 releases the lock. Who is woken?
        choices: [{ text: Only c2, when: c3 got 0 events }, { text: c2 and c3, when: c3 got 1 events }]
        answer: Only c2
        why: c3 watches c2’s znode, which is still there.
    offer: Release the lock
    do: { unlock: c1 }
    speed: 0.15
  - when: c2 holds /lock
    delay: 100ms
    title: One release, one wake-up
    words: c2 woke, listed the queue, and found itself first. If everybody watched `/lock`, each release would wake them all. That is the **herd effect**.
    notes: For 100 clients in the queue, that is 4,950 events instead of 99.
  - delay: 1ms
    title: The holder pauses
    words: Now c2 freezes, as in a long garbage collection. It will send no heartbeats, so its **session** will run down.
    notes: Swapping and a suspended virtual machine have the same effect.
    questions:
      - ask: How many workers will believe that they hold the lock?
        choices: [{ text: One, when: 1 clients hold /lock }, { text: Two, when: 2 clients hold /lock }]
        answer: Two
        why: Nothing can tell a paused process anything.
    offer: Pause c2
    do: { pause: c2 }
    speed: 1.5
  - when: c3 holds /lock
    delay: 200ms
    title: Two holders
    words: c2’s session expired, its znode was deleted, and c3 took over. c2 knows none of this.
    notes: Checking the lock just before each write does not help. The pause can come after the check.
  - delay: 1ms
    title: Fencing
    words: Each write to the store carries a **fencing token**, drawn as a key, that grows with every holder. The store remembers the highest one. Now c2 resumes and writes.
    notes: The token is the zxid that created the znode. The picture shows the znode’s number, which starts again if the parent is deleted.
    questions:
      - { ask: Does the store accept c2’s write?, when: not the store refused c2, answer: "No", why: It has already seen c3’s higher token. }
    offer: Resume c2
    do: { resume: c2 }
    speed: 0.1
  - delay: 40ms
    title: The store decides
    words: The store refused the old token. A lock with a timeout cannot guarantee one writer. The resource must check, with fencing.
    notes: The scenario *Two writers* is the same run without fencing.
  - delay: 1ms
    title: What to read
    words: |
      - Kleppmann, [How to do distributed locking](https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html) (2016).
      - [ZooKeeper Recipes and Solutions](https://zookeeper.apache.org/doc/current/recipes.html).

      **Try on your own:** *A ghost in the queue*, and the lesson *Zab: electing a leader*.
    notes: Ask which of their own systems could check a token.
recap:
  - A lock or an election is a queue of **ephemeral sequential** znodes, and the lowest number wins.
  - Watching only the predecessor avoids the **herd effect**.
  - A paused or cut-off holder loses its session without knowing it, so two clients can believe that they hold the lock.
  - A **fencing token** lets the protected resource refuse the earlier holder.
expect: [always no violation]
until: 20s
