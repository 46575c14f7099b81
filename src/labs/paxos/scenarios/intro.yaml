format: 1
lab: paxos
title: Choosing one value
about: n1 gets blue chosen, and crashes before anybody knows it. n3 wants orange, but a promise reports a vote for blue, so it must propose blue.
question: How can three servers pick one flag colour, if any may crash?
topic: one value
seed: 1
servers: 3
speed: 0.024
setup: { config: { ownValues: 0, clientRetry: 1s }, network: { latency: 20ms }, disk: { sync: 1ms } }
script:
  - at: 0ms
    title: Three servers must pick the flag’s colour. n1 wants blue.
    do: { begin: n1, value: blue }
  - at: 33ms
    title: Only one colour may win. n1 proposes blue.
    say: Rivals could split the votes. So attempts are numbered rounds, and promises shut out older ones.
    why: >-
      Any server may start a round, so two attempts can overlap. Numbering them settles which one counts: a server that has promised round 2 no longer votes in round 1. Textbooks call a round a ballot, the server that starts it the proposer, and those that answer the acceptors.
    pause: true
    next: Now ask for votes
  - at: 43ms
    title: n1 asks for votes. Two of the three are enough.
  - { at: 56ms, do: { drop: Accept n1 > n3 } }
  - { at: 72ms, do: { crash: n1 } }
  - at: 90ms
    title: "Two of three voted blue: it is chosen. But n1 crashed before counting."
    say: We can see the result, but no server can. What stops n3 from getting another colour chosen?
    why: >-
      A colour is chosen as soon as a majority has voted for it in one round, even if nobody has counted the votes. Votes are on disk, so they survive a crash. n2 knows only its own vote, and the request to n3 was lost. Neither can tell whether blue has won.
    pause: true
    next: Let n3 try orange
  - at: 100ms
    title: n3 wants orange. It starts round 2, and collects promises.
    do: { begin: n3, value: orange }
  - at: 142.5ms
    title: n3 collects promises, hears of n2’s vote for blue, and drops orange.
    say: Any two majorities share a server. So a new round always hears of a chosen colour, and must adopt it.
    why: >-
      n3 needs promises from a majority, and any two majorities share a server. Here that server is n2. n3 cannot ask the crashed n1, so it cannot rule out that blue has already won. The only safe choice is to propose blue itself.
    pause: true
    next: Finish round 2
  - at: 144ms
    title: n3 asks for votes for blue.
  - at: 208ms
    title: Round 2 chose blue again, without n1. This time n2 and n3 know it.
    say: "Try this: have a client propose purple in a new round. Can the colour still change?"
    why: >-
      n3 counted a majority of votes in its own round and told the others. A server that finds out the result is called a learner. Two rounds have now chosen a colour, and it is the same one. That is the guarantee of Paxos.
    pause: true
    button: Propose purple
answers:
  - after: { propose: purple, via: n2, client: c2 }
    meanwhile: n2 starts round 3 for purple, and collects promises.
    when: c2#1 succeeded
    delay: 2ms
    title: "No: the promises reported votes for blue, so n2 had to drop purple."
    say: Every majority includes a server that voted blue. So a later round can only choose blue.
    why: >-
      The new round began with promises, like every round. They reported votes for blue, so n2 had to propose blue. A proposer must take the reported vote from the newest round. It may use its own value only if no promise reports a vote.
expect:
  - blue is chosen
  - always not orange is chosen
  - always no violation
until: 1s
