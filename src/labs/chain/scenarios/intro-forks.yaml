# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: A payment comes back
about: The network is cut and both sides keep mining. The small side confirms a payment, and loses it when the cut heals.
question: Can a confirmed payment be undone?
topic: forks
seed: 15
fixedSeed: true
speed: 12
script:
  - { at: 0s, title: Every node mines on the branch with the most work., say: Nobody votes. Whoever finds a block sends it to all. }
  - { at: 4s, do: { fire: n4 mine } }
  - { when: n1 has 1 blocks, delay: 1s, title: "The network is cut, and both sides keep mining.", say: The buyer pays 10 on the small side., do: [{ cut: n1 n2 | others }, { pay: 10 coins }] }
  - when: payment p1 has 3 confirmations on n1
    delay: 1s
    title: The payment has 3 confirmations, but only on the lighter branch.
    say: "Try this: heal the network. Is the merchant still paid?"
    pause: true
  - { when: n1 is up, delay: 2s, do: { heal: all }, unless: nothing is cut, title: The cut heals., say: The nodes compare their branches at the next announcement. }
  - { when: payment p1 lost 3 confirmations, title: The heavier branch wins. The payment is back in the mempool., say: "Its coin is still unspent, so it can be mined again. Does the longer branch always win? Press Longest chain." }
answers:
  - after: { heal: all }
    when: payment p1 lost 3 confirmations
    delay: 500ms
    title: No. The branch with more work wins, and the payment is back in the mempool.
    say: "Does the longest chain always win? Nodes add up work, not blocks. Press Longest chain to see it lose."
expect: [payment p1 lost 3 confirmations, payment p1 has 3 confirmations on n1 and not n3 has 7 blocks within 65s, always (n3 has 5 blocks or not n1 has 4 blocks), always (nothing is cut or not n1 has 5 blocks)]
until: 150s
