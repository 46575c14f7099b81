import type { Env, Place } from '../../../kit/index.ts'
import { since2 } from '../legacy/versions.ts'
import type { Chain } from '../types.ts'
import { above, type Block, type Entry, entryOf, forkOf, isBackground, type Payment } from './block.ts'
import { genesis } from './genesis.ts'
import type { Message, Status } from './messages.ts'
import { isCovered, problemOf, spendOf } from './rules.ts'
import { emptyTree, type NodeState } from './state.ts'

export const MAX_MEMPOOL = 1000
/** Bitcoin Core opens this many connections that relay both blocks and payments. */
const RELAYS = 8
export const MAX_WATCHED = 100
/** A payment of the workload is followed for this many blocks after it is accepted. */
const FOLLOWED_FOR = 6

export function broadcast(message: Message, env: Env<Chain>): void {
  for (const peer of env.peers('server')) if (peer !== env.self) env.send(peer, message)
}

/** Passes news on to the next nodes in order, except to its source. So it gets around a broken link. */
export function relay(message: Message, source: string, env: Env<Chain>): void {
  const nodes = env.peers('server')
  const own = nodes.indexOf(env.self)
  for (let step = 1; step <= RELAYS && step < nodes.length; step++) {
    const peer = nodes[(own + step) % nodes.length] as string
    if (peer !== source) env.send(peer, message)
  }
}

type Home = Pick<Env<Chain>, 'self' | 'config'>

/** Checks a block and adds it to the tree. */
export function insert(self: NodeState, block: Block, parent: Entry, env: Home): Entry {
  const entry = entryOf(block, parent, problemOf(self, env.self, block, parent, env.config))
  self.tree.add(entry)
  for (const payment of block.payments) self.spends.add({ payment, entry })
  return entry
}

/** How much better than the tip a block is. */
const lead = ({ tip }: NodeState, entry: Entry, env: Home): number =>
  env.config.mistakes.countBlocks ? entry.block.height - tip.block.height : entry.work - tip.work

/** Rebuilds the tree from the disk. */
export function load(self: NodeState, env: Home): void {
  self.tip = genesis(env.config)
  Object.assign(self, emptyTree())
  self.tree.add(self.tip)
  for (const block of self.disk.blocks.slice()) {
    const parent = self.tree.get(block.parent)
    const entry = parent && insert(self, block, parent, env)
    if (entry?.problem === null && lead(self, entry, env) > 0) self.tip = entry
    for (const payment of block.payments) watch(self, payment, env)
  }
}

/** Stores public blocks, and follows the valid branch with the most work. */
export function accept(self: NodeState, entries: readonly Entry[], env: Env<Chain>): void {
  if (entries.length === 0) return
  const old = self.tip
  self.disk = { ...self.disk, blocks: self.disk.blocks.copy() }
  for (const entry of entries) {
    const { block, problem } = entry
    self.disk.blocks.append(block)
    if (problem !== null) {
      env.note({ type: 'rejected', block: block.id, height: block.height, why: problem })
      continue
    }
    env.note({ type: 'accepted', block: block.id })
    const ahead = lead(self, entry, env)
    // An attacker tosses no coin: it stays on its own branch until that has won.
    const tosses = env.config.tieBreak === 'random' && self.secret === null
    if (ahead > 0 || (ahead === 0 && tosses && env.random() < 0.5)) self.tip = entry
  }
  env.persist(self.disk)
  if (self.tip !== old) switchFrom(self, old, env)
}

/** Updates the mempool and the wallet after the tip has moved. */
export function switchFrom(self: NodeState, old: Entry, env: Env<Chain>): void {
  const { height } = forkOf(old, self.tip).block
  const left = above(old, height)
  const joined = above(self.tip, height)
  for (const payment of joined.flatMap(({ block }) => block.payments)) {
    self.mempool.delete(payment.coin)
    watch(self, payment, env)
  }
  if (left.length > 0) {
    const undone = left.flatMap(({ block }) => block.payments).filter(({ coin }) => !spendOf(self, coin, self.tip))
    for (const payment of env.config.mistakes.emptyMempool ? [] : undone.filter(isCovered)) {
      self.mempool.set(payment.coin, payment)
      if (payment.from === walletOf(env)) broadcast({ type: 'tx', payment }, env)
    }
    self.left = old
    env.note({ type: 'reorganised', left: left.length, joined: joined.length, undone })
  }
  report(self, env)
}

/** Admits a payment to the mempool. Returns whether it is there now. */
export function admit(self: NodeState, payment: Payment, env: Env<Chain>): boolean {
  if (!isCovered(payment)) return false
  // A wallet knows its own payments. It hears of others only once they are admitted.
  if (payment.from === walletOf(env) || !since2.ignoresRefusedPayments(env)) watch(self, payment, env)
  if (spendOf(self, payment.coin, self.tip)) return false
  const rival = self.mempool.get(payment.coin)
  if (rival?.id === payment.id) return true
  if (rival === undefined ? !makeRoom(self, payment) : !env.config.replaceByFee || payment.fee <= rival.fee)
    return false
  if (rival !== undefined && rival.to === walletOf(env)) env.note({ type: 'replaced', old: rival.id, by: payment.id })
  self.mempool.set(payment.coin, payment)
  watch(self, payment, env)
  return true
}

/** A full mempool drops its lowest fee for a higher one. */
function makeRoom({ mempool }: NodeState, payment: Payment): boolean {
  if (mempool.size < MAX_MEMPOOL) return true
  const cheapest = [...mempool.values()].reduce((least, one) => (one.fee <= least.fee ? one : least))
  return cheapest.fee < payment.fee && mempool.delete(cheapest.coin)
}

/** Wallet c1 uses node n1, and so on. */
const walletOf = (env: Home): string => `c${env.self.slice(1)}`

function watch({ watched }: NodeState, payment: Payment, env: Home): void {
  const wallet = walletOf(env)
  if ((payment.from !== wallet && payment.to !== wallet) || watched.has(payment.id)) return
  watched.set(payment.id, { payment, confirmations: -1, rival: 0 })
  if (watched.size > MAX_WATCHED) watched.delete(watched.keys().next().value as string)
}

export function statusOf(self: NodeState, payment: Payment, env: Place<Chain>): Status {
  const spend = spendOf(self, payment.coin, self.tip)
  if (spend === undefined && self.mempool.get(payment.coin)?.id !== payment.id && since2.ignoresRefusedPayments(env))
    return { payment, confirmations: 0, rival: 0, notInMempool: true }
  const depth = spend === undefined ? 0 : self.tip.block.height - spend.entry.block.height + 1
  return spend?.payment.id === payment.id
    ? { payment, confirmations: depth, rival: 0 }
    : { payment, confirmations: 0, rival: depth }
}

/** Tells the wallet how deep its payments are: those that have changed, or all. */
export function report(self: NodeState, env: Env<Chain>, all = false): void {
  const payments: Status[] = []
  for (const old of self.watched.values()) {
    const now = statusOf(self, old.payment, env)
    const isSame =
      now.confirmations === old.confirmations && now.rival === old.rival && now.notInMempool === old.notInMempool
    if (all || !isSame) payments.push(now)
  }
  for (const status of payments) {
    const isSettled = isBackground(status.payment) && status.confirmations > env.config.confirmations + FOLLOWED_FOR
    if (isSettled) self.watched.delete(status.payment.id)
    else self.watched.set(status.payment.id, status)
  }
  if (payments.length > 0 && env.peers('client').includes(walletOf(env)))
    env.send(walletOf(env), { type: 'status', at: self.disk.blocks.length, payments })
}
