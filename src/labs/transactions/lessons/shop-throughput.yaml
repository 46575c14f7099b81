# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: transactions
title: Queues and throughput
course:
  chapter: Transactions
  order: 640
  minutes: 4
  question: Why does the cashier not make your coffee?
  keywords: [coffee shop, Starbucks, cashier, barista, asynchronous processing, queue, competing consumers, bottleneck, latency]
about: The same five lattes three times, measured. One at a time, then with a queue to one barista, then to two.
topic: sagas
seed: 1
fixedSeed: true
setup:
  config: { layout: shop, commit: saga, guests: 0, baristas: 1, retryAfter: 2s }

recap:
  - "**Throughput** is work finished per second. It is not **latency**, the time that one order takes."
  - If one worker does every step, the steps’ times add up. With a **queue** between them, they overlap.
  - The slowest step, the **bottleneck**, then sets the throughput.
  - More workers on the same queue raise it, until another step becomes the bottleneck.
  - "The price: an order is paid before it is made, so a failure needs a **compensation**."

steps:
  - title: One order at a time
    words: |
      Paying takes 0.1 s, making a latte 0.3 s, and handing it over about 0.1 s. Suppose one person does it all, so each customer waits for the last. **Throughput** is drinks finished per second.
    notes: |
      Let the room work it out: the three times add up to half a second.
    speed: 0.35
    offer: Serve five, one by one
    do: { order: latte, client: c1, as: solo1 }
    then:
      - { when: solo1 was served, do: { order: latte, client: c2, as: solo2 } }
      - { when: solo2 was served, do: { order: latte, client: c3, as: solo3 } }
      - { when: solo3 was served, do: { order: latte, client: c4, as: solo4 } }
      - { when: solo4 was served, do: { order: latte, client: c5, as: solo5 } }
    questions:
      - ask: How many drinks a second?
        choices:
          - { text: About 2, when: the bar makes at least 1 drinks a second and not the bar makes at least 3 drinks a second }
          - { text: About 3, when: the bar makes at least 3 drinks a second and not the bar makes at least 4 drinks a second }
          - { text: About 10, when: the bar makes at least 9 drinks a second }
        why: The steps add up to half a second for each drink.

  - when: solo5 was served
    delay: 20ms
    title: Two drinks a second
    words: |
      The measured **throughput** is 2.0 drinks a second. The machine stood idle while each customer paid, and the till stood idle while each latte was made.
    notes: |
      Two-phase commit has the same problem, because the till stays locked until the drink is made.
    offer: Split the work

  - delay: 1ms
    title: A cashier and a barista
    words: |
      Now the cashier only takes the money, queues a cup on the machine, and turns to the next customer. One barista works through the queue. This is **asynchronous** processing.
    notes: |
      Watch the till: all five have paid while the second latte is still being made.
    highlight: [till, b1]
    speed: 0.25
    offer: Five order at once
    do:
      - { order: latte, client: c1, as: one1 }
      - { order: latte, client: c2, as: one2 }
      - { order: latte, client: c3, as: one3 }
      - { order: latte, client: c4, as: one4 }
      - { order: latte, client: c5, as: one5 }
    questions:
      - ask: How many drinks a second now?
        choices:
          - { text: Still 2, when: the bar makes at least 1 drinks a second and not the bar makes at least 3 drinks a second }
          - { text: About 3, when: the bar makes at least 3 drinks a second and not the bar makes at least 4 drinks a second }
          - { text: About 10, when: the bar makes at least 9 drinks a second }
        why: The steps overlap, so only the slowest counts. That is one latte every 0.3 s.

  - when: one1 was served and one2 was served and one3 was served and one4 was served and one5 was served
    delay: 20ms
    title: The barista is the bottleneck
    words: |
      One barista makes 3.2 drinks a second. The cashier could serve 10, so a second cashier would not help. The slowest step is the **bottleneck**.
    notes: |
      No single latte got faster. Throughput rose, and latency did not fall.
    offer: Hire a second barista
    do: { configure: { baristas: 2 } }

  - delay: 1ms
    title: Two baristas, one queue
    words: |
      A second barista takes cups from the same queue. The cashier need not know: the queue lets the shop add workers at the **bottleneck** alone.
    notes: |
      The pattern is called competing consumers. Drinks can now finish out of order, which is why a cup carries a name.
    highlight: [b1, b2]
    speed: 0.2
    offer: Five order at once
    do:
      - { order: latte, client: c1, as: two1 }
      - { order: latte, client: c2, as: two2 }
      - { order: latte, client: c3, as: two3 }
      - { order: latte, client: c4, as: two4 }
      - { order: latte, client: c5, as: two5 }
    questions:
      - ask: How many drinks a second with two baristas?
        choices:
          - { text: Still 3, when: the bar makes at least 3 drinks a second and not the bar makes at least 4 drinks a second }
          - { text: 6 to 7, when: the bar makes at least 6 drinks a second and not the bar makes at least 7 drinks a second }
          - { text: About 10, when: the bar makes at least 9 drinks a second }
        why: Two baristas make twice as many. From four on, the cashier would be the bottleneck.

  - when: two1 was served and two2 was served and two3 was served and two4 was served and two5 was served
    delay: 20ms
    title: What to read
    words: |
      **Throughput** rose from 2.0 to 3.2 to 6.5 drinks a second. Read Hohpe’s
      [Starbucks Does Not Use Two-Phase Commit](https://www.enterpriseintegrationpatterns.com/ramblings/18_starbucks.html).

      **Try on your own:** *The barista faints*, *A latte that cannot be made*.
    notes: |
      The price of the queue is that customers pay before their drink exists. That is why the shop needs sagas.

expect:
  - always no violation
until: 8s
