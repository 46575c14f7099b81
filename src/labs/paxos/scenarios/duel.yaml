format: 1
lab: paxos
title: Duel of two proposers
about: Two proposers begin a higher ballot as soon as they are beaten. In 20 seconds they begin two thousand, and nothing is chosen.
topic: one value
seed: 1
servers: 3
speed: 0.01
setup: { config: { ownValues: 0 }, mistakes: [retryAtOnce], network: { latency: 10ms }, disk: { sync: 0ms } }
script:
  - { at: 0ms, title: "A duel: n1 wants blue", do: { begin: n1, value: blue } }
  - { at: 5ms, title: "A duel: n2 wants orange, and its ballot is higher", say: "n1 will give up and begin a ballot that is higher still.", do: { begin: n2, value: orange } }
  - when: round 2 was begun
    title: "Round 2: n1 overtakes n2"
    say: The acceptors promise the higher ballot, so they will refuse to vote in n2’s.
  - when: round 3 was begun
    title: "Round 3: n2 overtakes n1, and so on for ever"
    say: "Try this: add a random wait. Does one proposer get through?"
    pause: true
  - when: round 100 was begun
    title: The duel is in its hundredth round
    say: Each ballot blocks the one before. Agreement is never broken, but no value is ever chosen.
expect:
  - { text: Nothing is chosen, expect: always not a value is chosen }
  - { text: A new ballot every 10 ms, expect: round 2000 was begun }
  - { text: The monitor notices that nothing is chosen, expect: violation of "A Value Is Chosen" }
until: 20s
