# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: clocks
title: Lamport and vector clocks
course:
  chapter: Time and failure
  order: 120
  minutes: 12
  question: Which of two events happened first?
  keywords: [happens-before, Lamport clock, vector clock, logical clock, causality, NTP, last write wins, hybrid logical clock, HLC]
about: Watches that disagree, servers that tell the time, and four clocks that put the same decisions in an order. Which one can a store trust?
topic: order
seed: 1
servers: 4
setup:
  config: { plan: none, poll: 32s }
  clocks: { offset: 90ms }
  network: { latency: 20ms }

recap:
  - "Clocks drift. **NTP** estimates the offset from four timestamps; its error is at most half the round trip."
  - "A **happened before** B if a chain of local steps and messages leads from A to B. If neither did, they are **concurrent**."
  - "**Lamport clocks**: if A happened before B, A has the lower number. The reverse does not hold."
  - "**Vector clocks** decide both ways, and so detect concurrent writes."
  - "**Last write wins** by wall clock can silently drop a later write."

steps:
  - title: Four watches, four times
    words: |
      Four friends have four watches, each up to 90 ms wrong. The yellow wedge shows the error, which they cannot see.

      They ask three **time servers**. A message takes 20 ms each way.
    notes: |
      Ask who has two clocks in the room, and whether they agree. Point at the yellow wedges: only we see them. They shrink
      when the answers come.
    highlight: [alice, ben, cathy, dave]
    speed: 0.3
    offer: Let them ask
    questions:
      - ask: The answer is 20 ms old when it comes. Can Alice still get her watch right to a millisecond?
        when: alice is off by at most 1 ms
        why: She measures the round trip, 40 ms, and takes half of it for the way back.

  - delay: 1600ms
    title: Half the round trip
    words: |
      Alice times the **round trip** and adds half of it to the answer. The difference from her own watch is its **offset**.

      Next, her request takes 40 ms and the reply 20 ms.
    notes: |
      Alice reads her watch at t0 and t3, and the server at t1 and t2. The round trip is (t3 − t0) − (t2 − t1), and the offset
      ((t1 − t0) + (t2 − t3)) / 2. Do the sum with the four numbers at the foot of the stage.
    highlight: [alice]
    speed: 0.2
    offer: Delay the request by 20 ms
    do: [{ askTime: alice }, { delay: alice > ntp1 by 20ms }]
    questions:
      - ask: Alice’s watch is right. What offset will she measure with ntp1?
        choices:
          - { text: 10 ms, when: alice measured an offset of 10 ms }
          - { text: 20 ms, when: alice measured an offset of 20 ms }
          - { text: 40 ms, when: alice measured an offset of 40 ms }
        why: She assumes 30 ms each way. The error is half the difference between the two delays.

  - delay: 100ms
    title: An asymmetric path
    words: |
      The server did not answer halfway, but Alice cannot see that. Her error is at most half the **round trip**, so the Network Time Protocol, **NTP**, prefers the quickest of its last 8 samples.
    notes: |
      If every request is slower than its reply, the filter cannot help. The scenario *An asymmetric path* shows that.
    highlight: [alice]
    speed: 0.2
    offer: Make ntp3 400 ms fast
    do: [{ clock: ntp3 +400ms }, { askTime: alice }]
    questions:
      - ask: One of the three time servers is wrong now. Will Alice notice?
        when: alice distrusts ntp3
        why: The intervals of the other two overlap, and ntp3’s is far away.

  - delay: 200ms
    title: Two outvote one
    words: |
      **NTP** trusts the majority and ignores ntp3. Now to dinner, where **the last write wins**: the plan with the later timestamp is kept. Ben’s watch is 400 ms fast; he proposes Tuesday.
    notes: |
      Point at the intervals: ntp3 is crossed out. Then ask what “last” means where watches disagree, and collect guesses before you
      go on.
    highlight: [ntp3]
    speed: 0.1
    offer: Let them decide
    do:
      - configure: { keep: lastWrite }
      - clock: ben +400ms
      - { decide: Tuesday, by: ben, as: tuesday }
      - { tell: dave, by: ben }
    then:
      - when: dave holds Tuesday
        delay: 60ms
        do: { decide: Thursday, by: dave, as: thursday }
    questions:
      - ask: Dave hears of Tuesday, then proposes Thursday. What does he hold then?
        choices:
          - { text: Thursday, when: dave holds only Thursday }
          - { text: Tuesday, when: dave holds only Tuesday }
        why: Ben’s stamp is later than Dave’s, because his watch is fast.

  - when: thursday succeeded
    delay: 20ms
    title: The last write is lost
    words: |
      Dave’s Thursday came later, yet has the lower timestamp, and is lost.

      A **Lamport clock** counts instead: up by one with each event, and past any number it receives. Now Alice, who has heard nothing, proposes Friday.
    notes: |
      The card on the right has both timestamps. Riak and Cassandra have lost
      acknowledged writes in this way.
    highlight: [dave]
    speed: 0.1
    offer: Let Alice decide
    do:
      - configure: { keep: siblings }
      - { decide: Friday, by: alice, as: friday }
    questions:
      - ask: Whose decision gets the lower Lamport number?
        choices:
          - { text: "Dave’s, which came first", when: lamport clocks put thursday before friday }
          - { text: "Alice’s, which came last", when: lamport clocks put friday before thursday }
        why: No message has told Alice how far the others have counted.

  - when: friday succeeded
    delay: 20ms
    title: A lower number proves nothing
    words: |
      If B could know of A, then A **happened before** B and has the lower number. The reverse is false: Alice’s 1 came last.

      A **vector clock** keeps one count for each friend, so it can detect **concurrent** events, where neither knew of the other.
    notes: |
      Click Dave’s Thursday and then Alice’s Friday. Switch between the four clocks: three of them name a first one, and only
      the vectors say that there is none.
    highlight: [alice, dave]
    speed: 0.1
    offer: Alice tells Dave
    do: { tell: dave, by: alice, as: telling }
    questions:
      - ask: Dave holds Tuesday and hears of Friday. Neither friend knew of the other’s plan. What does Dave hold now?
        choices:
          - { text: Tuesday, when: dave holds only Tuesday }
          - { text: Friday, when: dave holds only Friday }
          - { text: Both, when: dave holds 2 siblings }
        why: Neither vector is above the other, so neither plan may be dropped.

  - when: telling succeeded
    delay: 20ms
    title: Siblings
    words: |
      Each vector is ahead somewhere, so Dave keeps both plans as **siblings**. Somebody must choose.

      Dave has seen both, and chooses Saturday.
    notes: |
      Ask who should choose in a shop, in a calendar, in a bank.
    highlight: [dave]
    speed: 0.1
    offer: Dave chooses, and tells Alice
    do: [{ decide: Saturday, by: dave }, { tell: alice, by: dave, as: settling }]
    questions:
      - ask: Will Alice have to choose again?
        when: alice holds 2 siblings
        why: Dave’s vector includes her decision, so Saturday replaces Friday.

  - when: settling succeeded
    delay: 20ms
    title: The telephone
    words: |
      **Vector clocks** track only the system’s own messages. They miss a telephone call.

      You ask Cathy to choose lunch, wait for her answer, and then ask Alice. No message links the two.
    notes: |
      This is Lamport’s own example. Ask for an everyday one: a colleague saves a file, calls you, and you do not see it.
    highlight: [cathy, alice]
    speed: 0.1
    offer: Ask Cathy, then Alice
    do: { decide: soup, by: cathy, note: lunch, client: c3, as: first }
    then:
      - when: first succeeded
        do: { decide: salad, by: alice, note: lunch, client: c3, as: second }
    questions:
      - ask: Do the vectors show that Cathy was first?
        when: vector clocks put first before second
        why: For them the two are concurrent.

  - when: second succeeded
    delay: 20ms
    title: Wait out the uncertainty
    words: |
      Alice knows her clock to about 20 ms. Google’s database Spanner uses such a bound for **commit wait**: stamp a write with the latest possible time, and answer only when that time is surely past.
    notes: |
      Google puts GPS receivers and atomic clocks into its data centres to make this wait short: 4 ms of uncertainty on average in
      2012. The panel *Sources* shows each friend’s uncertainty.
    highlight: [cathy, alice]
    speed: 0.1
    offer: The same again, with commit wait
    do:
      - configure: { commitWait: true }
      - { decide: bread, by: cathy, note: lunch, client: c3, as: waited }
    then:
      - when: waited succeeded
        do: { decide: rice, by: alice, note: lunch, client: c3, as: next }
    questions:
      - ask: Does the time of day keep the order of the two now?
        when: wall clocks put waited before next
        why: Cathy’s stamp was past on every watch before anybody could ask Alice.

  - when: next succeeded
    delay: 20ms
    title: What to read
    words: |
      - Lamport, [Time, Clocks, and the Ordering of Events](https://lamport.azurewebsites.net/pubs/time-clocks.pdf) (1978).
      - Kulkarni et al., [Logical Physical Clocks](https://cse.buffalo.edu/tech-reports/2014-04.pdf) (2014).
      - Corbett et al., [Spanner](https://research.google/pubs/pub39966/) (2012), §3 and §4.
      - [RFC 5905](https://www.rfc-editor.org/rfc/rfc5905), the Network Time Protocol.

      **Try on your own:** the challenge *Lose a decision although all watches agree*.
    notes: |
      With ten minutes left, open the scenario *The last write wins, and Thursday is lost* and ask who would have noticed.

expect:
  - { text: The last write is lost, expect: thursday succeeded and dave holds only Tuesday }
  - { text: Siblings are kept, expect: dave holds 2 siblings }
  - always no violation
until: 60s
