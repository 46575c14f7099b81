# yaml-language-server: $schema=../../../../public/scenario.schema.json
# src/app/inspect/search/beat/lesson-numbers.long.test.ts holds the numbers of the random runs and the searches.
format: 1
lab: paxos
title: Trying every order
course:
  chapter: What can you trust?
  order: 970
  minutes: 5
  question: How do you test a protocol?
  keywords: [model checking, model checker, exhaustive search, state space, counterexample, TLA+, DSLabs, Stateright, testing, verify correctness, formal verification, interleavings]
  challenge: paxos/two-values-by-mistake
about: You hunt a bug in Paxos with random runs, by hand, and with a search of every order.
topic: one value
seed: 1
fixedSeed: true
servers: 3
speed: 0.04
setup:
  mistakes: [promiseWithoutVote]
  config: { ownValues: 0, retry: leader only }
  network: { fifo: false, latency: { uniform: [9ms, 30ms] } }
  disk: { sync: 0ms }

beats:
  - at: 0ms
    before: [{ begin: n1, value: blue }, { begin: n3, value: orange }]
    tell: We have planted a bug in Paxos. Will a test find it?
    say: Here a **promise** hides the server’s last vote. The test checks an **invariant**, a property of every moment. Two ballots with votes for different colours must never both be able to win.
    stage: { picture: value, show: [ballots] }
    next: Run the test

  - when: n1 knows orange and n2 knows orange and n3 knows orange
    ask: This run passes. How many of 1,000 runs with random delays will fail?
    say: The bug shows only if three messages in a row are faster than n3’s one message to n2. Each takes 9 to 30 ms.
    choices: [About half, A few dozen, Not one]
    answer: Not one
    notes: Ask what must happen before a promise has a vote to hide.
    check: [no violation]
    next: Run 1,000 tests

  - reveal: Of a thousand runs with random delays, none breaks the invariant.
    say: Each green dot is a run that passed. Three messages take at least 27 ms, so they can beat a single one, but almost never do.
    why: >-
      One proposer must finish a whole round trip, and then answer its rival, before the rival's other request arrives.
      That takes three fast messages and a slow one in just the right places.
    stage: { point: [search runs] }
    check: [no violation]
    next: Hunt it by hand

  - run:
      script:
        - { at: 0ms, do: [{ freeze: "on" }, { begin: n1, value: blue }, { begin: n3, value: orange }] }
      expect: [violation of Agreement]
    at: 40ms
    do: Now you decide the order. Click four messages, so that n1 accepts blue, n3 accepts orange, and n2 could still accept either.
    say: n1 has ballot 1.1, and n3 the higher ballot 1.3. The bug needs a vote to hide.
    stage: { picture: acceptors }
    check: [4 messages are held]
    actions: 4
    done: violation of "Vote Is Safe"
    showMe: [{ deliver: n1 > n2 }, { deliver: n2 > n1 }, { deliver: n3 > n1 }, { deliver: Promise n1 > n3 }]
    wrong:
      - try: [{ deliver: n1 > n2 }, { deliver: n2 > n1 }, { deliver: n3 > n2 }]
        when: n2 has promised 1.3 and not blue is chosen
        tell: n2 and n3 have both promised 1.3, so ballot 1.1 can no longer win.
        say: n3 must get its second promise from another server.
      - try: [{ deliver: n3 > n1 }, { deliver: Promise n1 > n3 }, { deliver: n1 > n2 }, { deliver: n2 > n1 }]
        delay: 35ms
        tell: In this order, n3 has not acted on a promise that hid a vote.
        say: Let n1 accept blue first. Then let n3 get its second promise from n1.

  - delay: 35ms
    tell: n1 accepted blue, and then hid that from n3. So n3 has kept orange.
    say: Each ballot needs just one more acceptor, and can get it. That breaks the invariant.
    check: [n1 votes for blue, n3 votes for orange]
    next: Let them vote
    then:
      - { delay: 1ms, do: { deliver: Accept n1 > n2 } }
      - { delay: 15ms, do: { deliver: Accept n3 > n1 } }

  - delay: 35ms
    tell: After two more deliveries, Paxos has chosen both colours.
    say: You knew what to look for. A program can find this order without knowing.
    stage: { picture: value, show: [ballots] }
    check: [violation of Agreement]
    next: Start again

  - run: { script: [{ at: 0ms, do: [{ freeze: on }, { begin: n1, value: blue }, { begin: n3, value: orange }] }] }
    at: 40ms
    tell: A search tries all four waiting messages, each in its own copy of the cluster.
    say: Each dot is such a copy, a **state**. From each, the search goes on in the same way.
    stage: { point: [search states steps=1] }
    check: [4 messages are held]

  - tell: Two messages to different servers lead to the same state in either order.
    say: Such paths meet, and the search goes on from each state only once.
    stage: { point: [search states steps=2] }

  - ask: You needed four deliveries, and each had a few alternatives. How many states will the search visit before it finds the bug?
    choices: [About 100, "About 10,000", About a million]
    answer: About 100
    notes: The order found by hand took four steps, and each step had about four choices.
    stage: { point: [search states steps=1] }
    next: Search on

  - reveal: After about a hundred states, the search finds the bug.
    say: Each column delivers one more message. Short orders come first, so the red **counterexample** is a shortest one.
    why: This is a breadth-first search. It finishes each column before it starts the next.
    stage: { point: [search states] }
    check: [no violation]
    next: Fix the bug
    after: { mistake: promiseWithoutVote off }

  - delay: 1ms
    tell: Every promise now reports the last vote. The same four messages are waiting.
    stage: { picture: acceptors }
    next: Search again

  - tell: With the fix, the search tries every order and finds no red path.
    say: This is **model checking**. The result holds for three servers and two **proposers**, without crashes or timeouts. Each further server or crash multiplies the states, which is called **state explosion**.
    stage: { point: [search states] }
    check: [promises report votes]

recap:
  - "**Random tests** try the likely orders again and again. A bug can hide in an unlikely one."
  - "**Model checking** tries every order of a small cluster."
  - "A search that tries short orders first gives a **shortest counterexample**."
  - "“No violation” holds only **within the bounds**: so many servers, crashes and timeouts."
  - >-
    **Read** Newcombe et al., [How Amazon Web Services Uses Formal Methods](https://doi.org/10.1145/2699417). In free
    play, press **Try every order** and allow a crash.

until: 400ms
