# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: generals
title: The Byzantine generals
course:
  chapter: Byzantine faults
  order: 510
  minutes: 9
  question: Can three generals survive one traitor?
  keywords: [Byzantine, oral messages, signatures, traitor, 3f + 1]
about: One of three generals lies. You see what L1 hears, guess what it will do, and find out why it takes four.
topic: generals
seed: 1
servers: 3
setup:
  network: { latency: 20ms, loss: 0 }
  config: { problem: oral, liars: L2 flip }

steps:
  - title: Three generals
    words: |
      Commander C gives an order. The loyal lieutenants must all do the same, and obey C if it is loyal. But L2, with the mask, is a **traitor**. L1 does not know that.
    notes: |
      Ask for traitors in real systems: a disk that returns wrong data, a server with last year’s software, a stolen key.
    highlight: [C]
    speed: 0.02

  - delay: 1ms
    title: The same problem in a datacentre
    words: |
      Computers do this too: a broken server can report *ok* to one monitor and *critical* to another. That is a **Byzantine fault**. See *A server that says two things*.
    notes: |
      A cut between two datacentres also makes monitors disagree. But nobody lies there, so it does not take 3m + 1.
    speed: 0.02
  - delay: 124ms
    title: An order
    words: |
      Round 1: L1 has heard *attack*. But if C were the **traitor**, it might have told L2 something else. So in round 2 the lieutenants tell each other what they heard.
    notes: |
      Somebody may click the messenger from L2 to L1: what a traitor says can be changed on its way.
    highlight: [L1, message Say]
    speed: 0.02

  - delay: 40ms
    title: Two reports
    words: |
      L1 holds two letters: *attack* from C, and *retreat* from L2. One of them is a **traitor**. L1 follows the majority, and a tie means retreat.
    notes: |
      Let the room be L1: whom do they believe, and what if they are wrong?
    highlight: [L1]
    speed: 0.02
    questions:
      - ask: What will L1 do?
        choices:
          - { text: Attack, when: L1 decides to attack }
          - { text: Retreat, when: L1 decides to retreat }
        why: One report says attack and one says retreat. That is a tie.
      - ask: The commander is loyal. Will it be obeyed?
        when: the loyal commander is obeyed
        why: L1 is the only loyal lieutenant, and it retreats.
      - ask: Two of the three are loyal. Is that majority enough to guarantee the outcome?
        when: the promise holds
        why: A majority is enough against crashes. Against lies, more than two thirds must be loyal.

  - when: L1 decides to retreat
    title: A loyal commander is not obeyed
    words: |
      Should L1 always trust C? Then a **traitor** C could tell L1 *attack* and L2 *retreat*. L1’s letters would look exactly the same. With three generals, every rule fails in one case.
    notes: |
      Under Inspect, “Who knows what” lets each of the two lie in turn, and adds the fourth general.
    highlight: [L1]

  - delay: 1ms
    title: A fourth general
    words: |
      A fourth general gives each lieutenant a third letter, so two true reports outvote one lie. In general, m **traitors** take 3m + 1 generals. See *Four generals and one liar*.
    notes: |
      Ask how many generals two traitors take: seven.
  - delay: 1ms
    title: Signatures
    words: |
      With signed orders, L2 could not invent a retreat, and a commander who signs two orders exposes itself as the **traitor**. Then three are enough: see *Three generals with signatures*.
    notes: |
      This needs a known bound on message delay. PBFT has none, so it needs 3f + 1 replicas even with signatures.
  - title: What to read
    words: |
      - Lamport, Shostak & Pease, [The Byzantine Generals Problem](https://lamport.azurewebsites.net/pubs/byz.pdf) (1982): with m liars it takes 3m + 1 generals.

      **Try on your own:** *Four generals and one liar*. With signatures three are enough: *Three generals with signatures*. And
      nobody has to lie for two observers to disagree: *The network between two datacentres*.
    notes: |
      The challenge *Be the traitor* lets everybody try to divide four generals.

recap:
  - "A Byzantine process may do anything, such as telling different things to different receivers."
  - "The goal has two parts: all loyal lieutenants agree, and they obey a loyal commander."
  - "Three generals cannot survive one traitor, because a lieutenant cannot tell who lies."
  - "With oral messages, m traitors take 3m + 1 generals and m + 1 rounds."
  - "With signatures and a known bound on message delay, m + 2 generals are enough."

expect:
  - L1 decides to retreat
  - always no violation
until: 300ms
