import { Log } from '../../../base/log.ts'
import { SECOND } from '../../../base/units.ts'
import type { Env, Place, Process, ProcessId } from '../../../kernel/types.ts'
import { type Action, type Chain, FLAWS } from '../types.ts'
import { above, ancestor, type Block, contains, type Entry } from './block.ts'
import { genesis } from './genesis.ts'
import { accept, admit, broadcast, insert, load, report, switchFrom } from './chain.ts'
import { RESEND_EVERY } from './config.ts'
import type { Message } from './messages.ts'
import { clockMs, edit, findBlock, isBroken, keepMining, remine, tryNonce } from './mining.ts'
import { spacingMs } from './rules.ts'
import { type NodeState, STRATEGIES } from './state.ts'
import { adopt, publish, react } from './strategies.ts'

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
      tree: new Map(),
      spends: new Map(),
      tip: genesis(env.config),
      left: null,
      mempool: new Map(),
      watched: new Map(),
      mean: 0,
      attempt: null,
      edited: [],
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
      if (timer === 'hash') tryNonce(self, env)
      else findBlock(self, env)
    }
    keepMining(self, env)
  },

  act(self, action, env) {
    if (action.type === 'strategy') adopt(self, action.strategy, env)
    else if (action.type === 'publish') publish(self, action.all ? self.hidden.length : 1, env)
    else if (action.type === 'forge') findBlock(self, env, action.flaw)
    else if (action.type === 'edit') edit(self, action.height, env)
    else if (action.type === 'remine') remine(self, env)
    else adoptLimit(self, env)
    keepMining(self, env)
  },

  refusal,

  copy: (self) => ({
    ...self,
    tree: new Map(self.tree),
    spends: new Map(self.spends),
    mempool: new Map(self.mempool),
    watched: new Map(self.watched),
  }),
}

function refusal(self: NodeState, action: Action, { config }: Place<Chain>): string | null {
  switch (action.type) {
    case 'strategy':
      return STRATEGIES.includes(action.strategy) ? null : `strategy: expected one of ${STRATEGIES.join(', ')}`
    case 'forge':
      return FLAWS.includes(action.flaw) ? null : `flaw: expected one of ${FLAWS.join(', ')}`
    case 'publish':
      return self.hidden.length > 0 ? null : 'it has no secret block'
    case 'edit':
      if (config.topic !== 'work') return 'only the topic Proof of work has real hashes'
      return Number.isInteger(action.height) && action.height >= 1 && action.height <= self.tip.block.height
        ? null
        : `it has no mined block ${action.height}`
    case 'remine':
      return self.edited.some(isBroken) ? null : 'it has no broken block'
    case 'adoptLimit':
      return config.mistakes.ownLimit ? null : 'all nodes have the same limit'
  }
}

function handle(self: NodeState, from: ProcessId, message: Message, env: Env<Chain>): void {
  if (message.type === 'block') onBlocks(self, from, message.blocks, env)
  else if (message.type === 'tx') {
    if (admit(self, message.payment, env) && env.peers('client').includes(from)) broadcast(message, env)
    report(self, env)
  } else if (message.type === 'headers') {
    const ids = message.ids.filter((id) => !self.tree.has(id))
    if (ids.length > 0) env.send(from, self.tree.has(message.parent) ? { type: 'getdata', ids } : getHeaders(self.tip))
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
  if (self.tip !== old) react(self, env)
  const last = entries.at(-1)
  if (last !== undefined && blocks.length === MAX_HEADERS) env.send(from, getHeaders(last))
}

/** The locator lists the tip, ten blocks one by one, then blocks in doubling steps, and the first block. */
function getHeaders(tip: Entry): Message {
  const locator = [tip.block.id]
  for (let [at, step] = [tip, 1]; at.block.height > 0; step *= locator.length > 10 ? 2 : 1) {
    at = ancestor(at, Math.max(0, at.block.height - step))
    locator.push(at.block.id)
  }
  return { type: 'getheaders', locator }
}

/** Stands in for the handshake of a new connection, so that a healed cut is noticed. */
function announce(self: NodeState, env: Env<Chain>): void {
  const { id, parent } = self.tip.block
  broadcast({ type: 'headers', parent, ids: [id] }, env)
  report(self, env, true)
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
