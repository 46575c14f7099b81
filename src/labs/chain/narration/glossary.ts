import { glossaryOf } from '../../../kit/index.ts'

const PAPER = 'Nakamoto 2008'
const GUIDE = 'Bitcoin Developer Guide'

export const glossary = glossaryOf({
  'proof of work': {
    says: 'A header whose hash is at most the target. It takes many tries to find, and one to check.',
    source: PAPER,
  },
  hash: {
    says: 'A short fingerprint of some data. Any change gives another, which nobody can predict without computing it.',
    source: GUIDE,
  },
  block: { says: 'A list of payments, with the hash of the block before it and a nonce.', source: PAPER },
  nonce: { says: 'A number in the header that a miner changes to get another hash.', source: PAPER },
  target: {
    says: 'The largest hash that a valid block may have. A lower target means more work.',
    source: GUIDE,
  },
  difficulty: {
    says: 'How much work a block needs. It is adjusted so that blocks keep their mean interval.',
    source: GUIDE,
  },
  'hash power': {
    says: 'The hashes that a miner tries per second. Its share of them is its chance of the next block.',
    source: GUIDE,
  },
  mempool: { says: 'The valid payments that a node knows and that are not in its chain yet.', source: GUIDE },
  confirmation: { says: 'The block that holds a payment, and each block after it.', source: GUIDE },
  fork: { says: 'Two blocks with the same parent, and the branches that grow from them.', source: GUIDE },
  reorganisation: { says: 'A node undoes its last blocks to follow a branch with more work.', source: GUIDE },
  'stale block': { says: 'A valid block outside the heaviest branch. Its miner earns nothing.', source: GUIDE },
  'double spend': {
    says: 'Two payments of one coin. Only one can be in a branch, but the branch can change.',
    source: PAPER,
  },
  'selfish mining': {
    says: 'Withholding blocks and publishing them so that the blocks of others become stale.',
    source: 'Eyal & Sirer 2014',
  },
  '51 % attack': { says: 'A miner with most of the hash power builds a heavier branch at will.', source: GUIDE },
  'Sybil attack': { says: 'One party poses as many, to outvote the others.', source: 'Douceur 2002' },
  'time warp': { says: 'Backdating blocks so that the rule lowers the difficulty.', source: 'BIP 94' },
})
