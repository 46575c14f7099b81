import { type Env, ln } from '../../../kit/index.ts'
import type { Chain, Flaw } from '../types.ts'
import { type Block, firstBits, takeBack, VERSION, workOf } from './block.ts'
import { accept, broadcast, insert } from './chain.ts'
import { hashOf, meetsTarget, solve } from './header.ts'
import { shareOf } from './power.ts'
import { earliestTime, OLD_LIMIT, rewardFor, ruledBits, spendOf } from './rules.ts'
import type { NodeState } from './state.ts'
import { hide, hides } from './strategies.ts'
import { toBits, toTarget } from './target.ts'

type Template = Omit<Block, 'id'>

const KEPT_ATTEMPTS = 4

export const clockMs = (env: Env<Chain>): number => Math.max(0, Math.floor(env.now() / 1000))

/**
 * Keeps the mining timer in step with difficulty and power. The wait for a block is memoryless, so the timer runs on
 * when only the tip changes.
 */
export function keepMining(self: NodeState, env: Env<Chain>): void {
  const { config } = env
  const isReal = config.topic === 'work'
  const timer = isReal ? 'hash' : 'mine'
  const rate = (shareOf(env.self, env.peers('server'), config) * config.hashrate) / 100
  const hashes = isReal ? 1 : workOf(ruledBits(self.secret ?? self.tip, config))
  const mean = (config.spacing * hashes) / workOf(firstBits(config)) / rate
  if (mean === self.mean) return
  self.mean = mean
  env.setTimer(timer, Math.ceil(Math.min(1e13, mean * (isReal ? 0.5 + env.random() : -ln(1 - env.random())))) || 1)
}

/** The next block on the node's branch, with the best fees of the mempool. */
function template(self: NodeState, env: Env<Chain>): Template {
  const { config } = env
  const parent = self.secret ?? self.tip
  const height = parent.block.height + 1
  const own = self.theft && takeBack(self.theft.payment)
  const waiting = [...self.mempool.values()].filter(({ coin }) => coin !== own?.coin).toSorted((a, b) => b.fee - a.fee)
  const payments = [...(own ? [own] : []), ...waiting]
    .filter(({ coin }) => !spendOf(self, coin, parent))
    .slice(0, Math.min(config.blockSize, config.mistakes.ownLimit && self.disk.hasOldLimit ? OLD_LIMIT : Infinity))
  const lies = self.strategy === 'warp' && (height + 1) % config.window !== 0
  const time = Math.max(earliestTime(parent, config), lies ? 0 : clockMs(env))
  const bits = ruledBits(parent, config)
  const nonce = self.attempts[0]?.block.nonce ?? 0
  const reward = rewardFor(payments)
  return { version: VERSION, parent: parent.block.id, height, miner: env.self, time, bits, nonce, payments, reward }
}

/** Tries one nonce. */
export function tryNonce(self: NodeState, env: Env<Chain>): void {
  const next = template(self, env)
  const block = attempt(self, { ...next, nonce: next.nonce + 1 })
  if (meetsTarget(block.id, block.bits)) found(self, block, env)
}

/** Hashes a header, and remembers the try. */
export function attempt(self: NodeState, header: Template): Block {
  const block = { ...header, id: hashOf(header) }
  const [last] = self.attempts
  const isNewSearch = last === undefined || meetsTarget(last.block.id, last.block.bits)
  self.attempts = isNewSearch
    ? [{ block, count: 1 }]
    : [{ block, count: last.count + 1 }, ...self.attempts.slice(0, KEPT_ATTEMPTS - 1)]
  return block
}

/** Finds a block at this instant. With a flaw, it is invalid. */
export function findBlock(self: NodeState, env: Env<Chain>, flaw?: Flaw): void {
  const block = flaw === undefined ? template(self, env) : FLAWED[flaw](template(self, env))
  if (env.config.topic === 'work') found(self, solve(block), env)
  else
    found(
      self,
      { ...block, id: `b${block.height}-${env.self}-${Math.floor(env.random() * 4294967296).toString(36)}` },
      env,
    )
}

const FLAWED: Record<Flaw, (block: Template) => Template> = {
  reward: (block) => ({ ...block, reward: 184_000_000_000 }),
  version: (block) => ({ ...block, version: VERSION - 1 }),
  bits: (block) => ({ ...block, bits: toBits((toTarget(block.bits) + (1n << 255n)) / 2n) }),
  twice(block) {
    const id = `${block.miner}b${block.height}`
    const payment = { id, coin: id, from: block.miner, to: block.miner, amount: 10, fee: 0 }
    return { ...block, payments: [payment, takeBack(payment)], reward: rewardFor([]) }
  },
}

function found(self: NodeState, block: Block, env: Env<Chain>): void {
  if (self.tree.has(block.id)) return
  const parent = self.secret ?? self.tip
  const entry = insert(self, block, parent, env)
  const secret = hides(self) && entry.problem === null
  env.note({
    type: 'mined',
    block: block.id,
    height: block.height,
    secret,
    nonce: env.config.topic === 'work' ? block.nonce : null,
  })
  if (block.bits !== parent.block.bits && block.height % env.config.window === 0)
    env.note({ type: 'retargeted', height: block.height, factor: workOf(block.bits) / workOf(parent.block.bits) })
  if (secret) return hide(self, entry, env)
  broadcast({ type: 'block', blocks: [block] }, env)
  accept(self, [entry], env)
}
