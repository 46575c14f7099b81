import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Chain } from '../types.ts'

export const algorithms: readonly Algorithm<Chain>[] = [
  {
    id: 'nakamoto',
    title: 'Nakamoto consensus',
    keywords: ['blockchain', 'Bitcoin', 'proof of work', 'longest chain', 'mining'],
    scenario: 'intro-forks',
    lessons: ['proof-of-work', 'longest-chain', 'double-spend', 'selfish-mining'],
    isExact: true,
    blocks: listing`
      # Notation
      A block has parent (a hash), payments, time,
          target and nonce. Its branch leads from
          the fixed first block to it.
      work(b): the sum of 2²⁵⁶ / (target + 1) over
          b’s branch
      rule(b): the target of b’s children. It may be
          a constant. Bitcoin computes it from the
          times in b’s branch.
      A payment spends a coin, and makes new ones.
          The first block makes the first coins.
      A payment fits a branch if its coin exists
          there unspent, the owner has signed, and
          it pays out no more than the coin.
      Left out: the miner’s reward, and the checks
          of a block’s time and size.

      # At each node
      blocks ← the first block;  tip ← that block
      mempool ← no payments

      # On a payment not in mempool or tip’s branch
      add it to mempool, and send it to my peers

      # Mining, again and again
      b ← a block with parent hash(tip), target
          rule(tip), the time, a fresh nonce, and
          payments of mempool that fit, one by one
      if hash(b) ≤ b.target: handle b as if received

      # On a block b that is not in blocks
      if its parent is not in blocks: ask the sender
          for it, and set b aside until it is added
      go on only if b.target = rule(its parent), and
          hash(b) ≤ b.target
      go on only if its payments fit its parent’s
          branch, one by one
      add b to blocks, and send it to my peers
      if work(b) > work(tip): follow(b)

      # On a request for a block in blocks
      send that block

      # follow(b)
      add the payments of tip’s branch to mempool
      remove those of b’s branch from mempool
      tip ← b

      # confirmations(payment)
      if it is not in tip’s branch: return 0
      return 1 + the number of blocks after its own
    `,
    assumes: {
      faults:
        'Honest miners have more than half of the hash power, with a margin for the work that forks waste. The others may do anything, except break the hash function.',
      network: 'A block reaches all nodes in much less time than it takes to mine one.',
      clocks: 'Roughly right, to adjust the difficulty.',
    },
    guarantees:
      'Each node follows the valid branch with the most work that it knows, and no branch spends a coin twice. Nothing is final. But the chance that a payment is undone falls exponentially with its confirmations.',
    checks: ['Heaviest Known', 'No Coin from Nothing', 'Work as Ruled', 'Accepted Payments Last'],
    why: [
      {
        claim: 'To undo a payment, the attacker must mine more blocks than the honest miners.',
        argument: [
          'Each block holds its parent’s hash, so no block can be moved to another branch. An honest node leaves its branch only for one with more work. While the target stays the same, that means at least one block more.',
        ],
        needs: [],
      },
      {
        claim: 'With a share $q$ against $p > q$, it ever gains one block on them with probability $q/p$.',
        argument: [
          'Tries are independent, so each new block is the attacker’s with probability $q$, whatever happened before. Let $x$ be the chance that we seek. Either the attacker finds the next block, or it falls back and must gain one block twice. So $x = q + p x^2$, which has the solutions $q/p$ and 1.',
          'The smaller one is right. If the chance of a gain within $t$ blocks is at most $q/p$, then within $t + 1$ it is at most $q + p (q/p)^2 = q/p$. It starts at 0, so it never passes $q/p$.',
        ],
        needs: [
          {
            name: 'The attacker has less than half',
            isAssumption: true,
            text: 'An attacker has more than half of the power',
            scenario: 'more-than-half',
            restored: { power: 30 },
          },
        ],
      },
      {
        claim: 'It ever gains $d$ blocks with probability $(q/p)^d$.',
        argument: ['It must gain one block $d$ times, and after each gain the race begins afresh.'],
        restsOn: [2],
        needs: [],
      },
    ],
    source: 'Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System (2008), §4, §5 and §11',
    breaks: [
      { text: 'A partition keeps blocks from spreading', scenario: 'both-sides-go-on' },
      { text: 'Blocks come faster than they spread', scenario: 'too-fast' },
      { text: 'Nodes count blocks instead of work', scenario: 'count-blocks', mistake: 'countBlocks' },
    ],
  },
]
