# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: A chain of hashes
about: Miners search nonces with real SHA-256. Then a payment in an old block is changed, and every later block breaks.
question: Why is an old payment so hard to change?
topic: proof of work
seed: 12
fixedSeed: true
speed: 8
setup: { config: { topic: work } }
script:
  - { at: 0s, title: Six miners race for a hash that starts with 00., say: Each try hashes a real header with a new nonce. About one in 256 wins., do: { pay: 10 coins } }
  - { when: n1 has 2 blocks, title: Each block holds the hash of the block before it., say: That link is part of what the miners hash., do: { pay: 7 coins } }
  - when: n1 has 4 blocks
    delay: 1s
    title: n1 changes an old payment from 10 to 1, and every later block breaks.
    say: "Try this: press Mine again. Does a new nonce repair the copy?"
    do: { edit: n1 1 }
    pause: true
answers:
  - after: { remine: n1 }
    when: n1 has 3 broken blocks
    title: No. Block 1 is valid again, but the 3 blocks after it are still broken.
    say: Each holds its parent’s hash, so each needs new work. Press Mine again for all three.
  - { after: [{ remine: n1 }, { remine: n1 }], when: n1 has 2 broken blocks, title: Two blocks are still broken., say: Each repair costs about 256 tries. Press Mine again. }
  - { after: [{ remine: n1 }, { remine: n1 }, { remine: n1 }], when: n1 has 1 broken blocks, title: One block is still broken., say: Press Mine again. }
  - after: [{ remine: n1 }, { remine: n1 }, { remine: n1 }, { remine: n1 }]
    when: n1 has 0 broken blocks
    title: The copy is valid, but it took the work of all 4 blocks again.
    say: Nodes change only to a branch with more work, so n1 would have to outrun all other miners.
expect: [payment p1 has 4 confirmations on n1 and n1 has 4 broken blocks within 36s, not n1 has 4 blocks within 22s, n1 has 1 blocks within 9s]
until: 70s
