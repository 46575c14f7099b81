import { type Env, Log, type Place, type Process, type ProcessId, SECOND } from '../../../kit/index.ts'
import { remineAtOnce } from '../legacy/v1.ts'
import { since2 } from '../legacy/versions.ts'
import { type Action, type Chain, FLAWS } from '../types.ts'
import { above, ancestor, type Block, contains, type Entry, type Payment } from './block.ts'
import { genesis } from './genesis.ts'
import { accept, admit, broadcast, insert, load, relay, report, switchFrom } from './chain.ts'
import { RESEND_EVERY } from './config.ts'
import type { Message } from './messages.ts'
import { clockMs, findBlock, keepMining, tryNonce } from './mining.ts'
import { beginRework, edit, isBroken, tryOnCopy } from './rewrite.ts'
import { spacingMs, spendOf } from './rules.ts'
import { emptyTree, type NodeState, STRATEGIES } from './state.ts'
import { adopt, hides, publish, react, resendPayment } from './strategies.ts'

const MAX_HEADERS = 2000
/** Bitcoin's two hours, in block intervals. */
const MAX_AHEAD = 12

/** A full node that also mines. */
export const node: Process<Chain, NodeState> = {
  start(durable, env) {
    const fresh = { blocks: new Log<Block>(), hasOldLimit: env.self === 'n1' || env.self === 'n2', attacks: 0 }
    const self: NodeState = {
      kind: 'node',
      disk: durable !== null && 'blocks' in durable ? durable : fresh,
      ...emptyTree(),
      tip: genesis(env.config),
      left: null,
      mempool: new Map(),
      watched: new Map(),
      mean: 0,
      attempts: [],
      edited: [],
      rework: null,
      strategy: 'honest',
      secret: null,
      hidden: [],
      theft: null,
    }
    load(self, env)
    keepMining(self, env)
    env.setTimer('announce', Math.ceil(SECOND * (1 - env.random())))
    return self
  },

  receive(self, from, message, env) {
    handle(self, from, message, env)
    keepMining(self, env)
  },

  expire(self, timer, env) {
    if (timer === 'announce') announce(self, env)
    else {
      self.mean = -1
      if (timer !== 'hash' || env.config.topic !== 'work') findBlock(self, env)
      else if (self.rework === null) tryNonce(self, env)
      else tryOnCopy(self, self.rework, env)
    }
    keepMining(self, env)
  },

  act(self, action, env) {
    if (action.type === 'strategy') adopt(self, action.strategy, env)
    else if (action.type === 'publish') publish(self, publishedBy(self, action), env)
    else if (action.type === 'forge') findBlock(self, env, action.flaw)
    else if (action.type === 'edit') edit(self, action.height, env)
    else if (action.type === 'remine') remine(self, env)
    else adoptLimit(self, env)
    keepMining(self, env)
  },

  refusal,

  copy: (self) => ({
    ...self,
    tree: self.tree.copy(),
    spends: self.spends.copy(),
    mempool: new Map(self.mempool),
    watched: new Map(self.watched),
  }),
}

function remine(self: NodeState, env: Env<Chain>): void {
  if (!since2.reminingTakesTime(env)) remineAtOnce(self, env)
  else if (self.rework === null) beginRework(self)
}

/** The number of secret blocks that an action publishes. A block needs those before it. */
function publishedBy({ hidden }: NodeState, { all, height }: { all: boolean; height?: number }): number {
  if (height !== undefined) return hidden.findIndex(({ block }) => block.height === height) + 1
  return all ? hidden.length : 1
}

function refusal(self: NodeState, action: Action, { config }: Place<Chain>): string | null {
  switch (action.type) {
    case 'strategy':
      return STRATEGIES.includes(action.strategy) ? null : `strategy: expected one of ${STRATEGIES.join(', ')}`
    case 'forge':
      return FLAWS.includes(action.flaw) ? null : `flaw: expected one of ${FLAWS.join(', ')}`
    case 'publish':
      if (self.hidden.length === 0) return 'it has no secret block'
      return publishedBy(self, action) > 0 ? null : `it has no secret block ${action.height}`
    case 'edit':
      if (config.topic !== 'work') return 'only the topic Proof of work has real hashes'
      return Number.isInteger(action.height) && action.height >= 1 && action.height <= self.tip.block.height
        ? null
        : `it has no mined block ${action.height}`
    case 'remine':
      return self.edited.some(isBroken) ? null : 'it has no broken block'
    case 'ship':
      return 'only the merchant ships'
    case 'adoptLimit':
      return config.mistakes.ownLimit ? null : 'all nodes have the same limit'
  }
}

function handle(self: NodeState, from: ProcessId, message: Message, env: Env<Chain>): void {
  if (message.type === 'block') onBlocks(self, from, message.blocks, env)
  else if (message.type === 'tx') onPayment(self, from, message.payment, env)
  else if (message.type === 'inv') {
    if (self.mempool.get(message.coin)?.id !== message.id && !spendOf(self, message.coin, self.tip))
      env.send(from, { ...message, type: 'gettx' })
  } else if (message.type === 'gettx') {
    const payment = self.mempool.get(message.coin)
    if (payment?.id === message.id) env.send(from, { type: 'tx', payment })
  } else if (message.type === 'headers') {
    const ids = message.ids.filter((id) => !self.tree.has(id))
    if (ids.length > 0) env.send(from, self.tree.has(message.parent) ? { type: 'getdata', ids } : getHeaders(self.tip))
    // A full message of known headers is only the start of a long branch.
    else if (message.ids.length === MAX_HEADERS)
      env.send(from, getHeaders(self.tree.get(message.ids.at(-1) ?? '') ?? self.tip))
  } else if (message.type === 'getheaders') {
    const shared = message.locator.map((id) => self.tree.get(id)).find((entry) => entry && contains(self.tip, entry))
    if (shared === undefined || shared === self.tip) return
    const entries = above(ancestor(self.tip, shared.block.height + MAX_HEADERS), shared.block.height)
    env.send(from, { type: 'headers', parent: shared.block.id, ids: entries.map(({ block }) => block.id) })
  } else if (message.type === 'getdata') {
    env.send(from, { type: 'block', blocks: message.ids.flatMap((id) => self.tree.get(id)?.block ?? []) })
  } else if (message.type === 'goods' && self.theft?.payment.id === message.payment) {
    self.theft = { ...self.theft, shipped: true }
    react(self, env)
  }
}

function onPayment(self: NodeState, from: ProcessId, payment: Payment, env: Env<Chain>): void {
  const { id, coin } = payment
  const isNew = self.mempool.get(coin)?.id !== id
  if (admit(self, payment, env)) {
    if (env.peers('client').includes(from)) broadcast({ type: 'tx', payment }, env)
    else if (isNew) relay({ type: 'inv', id, coin }, from, env)
  }
  report(self, env)
}

const headerOf = ({ block: { id, parent } }: Entry): Message => ({ type: 'headers', parent, ids: [id] })

function onBlocks(self: NodeState, from: ProcessId, blocks: readonly Block[], env: Env<Chain>): void {
  const entries: Entry[] = []
  for (const block of blocks) {
    if (self.tree.has(block.id)) continue
    const parent = self.tree.get(block.parent)
    if (parent === undefined) env.send(from, getHeaders(self.tip))
    // A block from the future is not invalid. It is fetched again after a later announcement.
    if (parent === undefined || block.time > clockMs(env) + MAX_AHEAD * spacingMs(env.config)) break
    entries.push(insert(self, block, parent, env))
  }
  const old = self.tip
  accept(self, entries, env)
  if (self.tip !== old) {
    if (!hides(self)) relay(headerOf(self.tip), from, env)
    react(self, env)
  }
  const last = entries.at(-1)
  if (last !== undefined && blocks.length === MAX_HEADERS) env.send(from, getHeaders(last))
}

/** The locator lists the tip, eleven blocks one by one, then blocks in doubling steps, and the first block. */
function getHeaders(tip: Entry): Message {
  const locator = [tip.block.id]
  for (let at = tip, step = 1; at.block.height > 0; step *= locator.length > 11 ? 2 : 1) {
    at = ancestor(at, Math.max(0, at.block.height - step))
    locator.push(at.block.id)
  }
  return { type: 'getheaders', locator }
}

/** Stands in for the handshake of a new connection, so that a healed cut is noticed. */
function announce(self: NodeState, env: Env<Chain>): void {
  broadcast(headerOf(self.tip), env)
  report(self, env, true)
  resendPayment(self, env)
  env.setTimer('announce', RESEND_EVERY)
}

/** Goes back to the software with the lower limit, and checks all blocks again. */
function adoptLimit(self: NodeState, env: Env<Chain>): void {
  adopt(self, 'honest', env)
  const old = self.tip
  self.disk = { ...self.disk, hasOldLimit: true }
  env.persist(self.disk)
  load(self, env)
  switchFrom(self, old, env)
}
