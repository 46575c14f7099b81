# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: transactions
title: Sagas
course:
  chapter: Transactions
  order: 630
  minutes: 7
  question: How do you undo half an order?
  keywords: [compensation, idempotency, microservices]
about: The same shop without a common transaction. Things go wrong in the middle, and are put right afterwards.
topic: sagas
seed: 1
fixedSeed: true
setup:
  network: { latency: 20ms }
  config: { layout: shop, commit: saga, guests: 0, beans: 10, payTime: 10ms, makeTime: 70ms, retryAfter: 100ms, pickup: 500ms }

recap:
  - A **saga** is a sequence of local transactions. Each commits on its own, so no lock is held across services.
  - If a step fails, the finished steps are **compensated** in reverse order. A compensation is a new transaction, not a rollback.
  - "A saga has no isolation: others can see half of an order."
  - Commands are retried, so each carries an **idempotency key**. The key also stops a command that arrives after its compensation.
  - "There are three answers to a failure: **retry**, **compensate**, or **write off** the loss."

steps:
  - title: One step at a time
    words: |
      Real coffee shops lock nothing. An order is a **saga**: pay, take beans, make, hand over. Each step commits at once in its own database. The desk, the orchestrator, sends the commands.
    notes: |
      Compare it with two-phase commit: here the next customer can pay while the first latte is being made.
    highlight: [desk]
    speed: 0.04
    offer: Ada orders a latte
    do: { order: latte, client: c1, as: latte }

  - when: the order of c1 is at make
    delay: 30ms
    title: Paid, and no coffee yet
    words: |
      Two steps are committed: the till holds Ada’s coins, and her beans are taken. Everybody can see half of this **saga**. Now both milk frothers break.
    notes: |
      That is the price: no isolation. Ask who could be misled by the count of beans.
    highlight: [b1, b2]
    speed: 0.07
    offer: Break both machines
    do: [{ break: b1 }, { break: b2 }]
    questions:
      - ask: There will be no latte. What is undone first?
        choices:
          - { text: The payment, when: the stock has 9 beans and c1 has 40 coins }
          - { text: The beans, when: the stock has 10 beans and c1 has 36 coins }
        why: Steps are undone in reverse order, because a step may depend on earlier ones.

  - when: the stock has 10 beans or c1 has 40 coins
    delay: 33ms
    title: Compensation
    words: |
      Each finished step gets a **compensation**: a new transaction, such as this refund. Next, Ben’s command to pay is delayed.
    notes: |
      Ask what happens if the refund set the drawer to what it held before. The scenario *A refund that restores the old balance* shows it.
    speed: 0.07
    offer: Ben orders an espresso
    do: { order: espresso, client: c2, as: espresso }
    then:
      - when: the order of c2 is at pay
        delay: 2ms
        do: [{ delay: desk > till by 500ms }, { loss: desk > till 100% }]
      - { when: the order of c2 is at pay, delay: 250ms, do: { loss: desk > till 0% } }
    questions:
      - ask: The desk gives up, and its refund arrives first. Will Ben be charged in the end?
        by: 2
        when: c2 has 36 coins
        why: The till remembers that this order was cancelled. The late command finds the key, and has no effect.

  - when: espresso was refused
    delay: 5ms
    title: The undo came first
    words: |
      The till had nothing to refund. It stored the order’s **idempotency key** anyway: the name by which it recognises a command. The command to pay is still on its way.
    notes: |
      Open “Disks” under Inspect: the key says “undone”. Seata forgot it once (#2711), and the late command took effect.
    speed: 0.1
    offer: Wait for the command

  - delay: 250ms
    title: The customer leaves
    words: |
      Ben was not charged. Now Cleo orders an espresso and leaves. No **compensation** can unmake a coffee.
    notes: |
      It can be neither sold again nor unmade. Let the room choose.
    highlight: [shelf]
    speed: 0.12
    offer: Cleo orders and leaves
    do: { order: espresso, client: c3 }
    then:
      - { when: the order of c3 is at make, do: { leave: c3 } }
    questions:
      - ask: What does the shop do with an espresso that nobody fetches?
        choices:
          - { text: Refund it, when: c3 has 40 coins }
          - { text: Write it off, when: 1 drinks were written off and c3 has 36 coins }
          - { text: Make another, when: the stock has 8 beans }
        why: Some losses are cheaper to bear than to prevent.

  - when: the order of c3 is over
    delay: 20ms
    title: What to read
    words: |
      A **saga** retries, compensates or writes off. Read Hohpe’s
      [Starbucks Does Not Use Two-Phase Commit](https://www.enterpriseintegrationpatterns.com/ramblings/18_starbucks.html), and
      [Transactional outbox](https://microservices.io/patterns/data/transactional-outbox.html) for how the stock notifies the bar.

      **Try on your own:** *The barista faints*, *The last beans*.
    notes: |
      The scenario *Commit, crash, no message* shows why the stock keeps its message in the same transaction.

expect:
  - always no violation
until: 6s
