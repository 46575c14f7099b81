import { type Entry, firstBits, VERSION } from './block.ts'
import type { ChainConfig } from './config.ts'
import { hashOf } from './header.ts'

/** The first block, which all nodes know and nobody mined. */
export function genesis(config: ChainConfig): Entry {
  const block = {
    version: VERSION,
    parent: '0'.repeat(64),
    height: 0,
    miner: '',
    time: 0,
    bits: firstBits(config),
    nonce: 0,
    payments: [],
    reward: 0,
  }
  const id = config.topic === 'work' ? hashOf(block) : 'genesis'
  return { block: { ...block, id }, parent: null, skip: null, work: 0, problem: null }
}
