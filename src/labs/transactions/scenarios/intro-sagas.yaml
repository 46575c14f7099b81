format: 1
lab: transactions
title: A latte that cannot be made
topic: sagas
about: The payment and the beans are committed before the machines fail. The saga undoes both, last one first.
question: How do you cancel an order when its first steps are already final?
seed: 1
speed: 0.13
setup:
  network: { latency: 40ms }
  config: { layout: shop, commit: saga, guests: 0, beans: 10, payTime: 10ms, makeTime: 90ms, remakes: 1, customerPatience: 60s }
script:
  - at: 1ms
    title: A saga commits one step at a time, each in its own database.
    say: Ada pays, and the stock gives beans. But both milk frothers are broken.
    do: [{ break: b1 }, { break: b2 }, { order: latte, client: c1, as: latte }]
  - when: the order of c1 is at make
    title: Ada has paid, but the machines cannot make her latte.
    say: The first two steps are committed. No rollback can take them back.
  - when: the stock has 10 beans
    delay: 66ms
    pause: true
    button: Crash the desk
    why: |-
      The till and the stock have their own databases, and each has already committed its step. No rollback can reach them.
      So each step has a compensation: a new transaction that does the opposite, such as a refund. The desk, called the orchestrator, runs them in reverse order and logs its progress on disk.
    title: The latte failed, so the saga undoes its steps, last one first.
    say: "The beans are back and the refund is on its way. Try this: crash the desk. Is Ada still refunded?"
answers:
  - after: { crash: desk }
    when: c1 has 40 coins
    delay: 60ms
    button: Restart the desk
    why: The refund was already on its way, so the till carried it out. Its reply reached a crashed desk and was lost. The desk’s log still says that the refund is pending, so after a restart it cannot know whether Ada has her coins.
    title: Yes, the till refunds Ada. But the desk crashed before it heard that.
    say: "Try this: restart the desk. It will send the refund again. Is Ada paid twice?"
  - after: [{ crash: desk }, { restart: desk }]
    when: latte was refused
    delay: 10ms
    title: No. The till recognises the repeated refund, and Ada keeps her 40 coins.
    say: "Every step of a saga must be idempotent: safe to repeat."
    why: Each command carries a key that names its order and its step. The till saved that key in the same transaction as the refund. When the key comes again, the till only repeats its answer and moves no coins.
expect:
  - latte was refused and c1 has 40 coins and the stock has 10 beans
  - always no violation
until: 1s
