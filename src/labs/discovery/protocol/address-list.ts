// What callers and load balancers share: a list of addresses, the lookup that refreshes it, and the choice from it.
import { seconds } from '../../../base/units.ts'
import type { Env, ProcessId } from '../../../kernel/types.ts'
import type { Discovery } from '../types.ts'
import type { Message, Result } from './messages.ts'
import { addressOf, ejectionLimit, nextAfter, processAt, zoneOf } from './rules.ts'
import type { Listed, AddressList } from './state.ts'

type E = Env<Discovery>

const KEEPALIVE = seconds(2)
export const REQUEST_TIMEOUT = seconds(1)

const listed = (address: string): Listed => ({ address, results: [], errorsInRow: 0, timesEjected: 0, ejectedUntil: 0 })
export const firstAddresses = (env: E): string[] => env.founders('instance').map((id) => addressOf(id, 0))

export function newList(addresses: readonly string[], env: E): AddressList {
  const server = env.founders('server')[0] ?? env.self
  const turn = Math.floor(env.random() * 60)
  return {
    list: addresses.map(listed),
    copiedAt: null,
    turn,
    open: [],
    server,
    index: 0,
    query: null,
    silent: false,
    lookups: 0,
  }
}

export function setList(self: AddressList, addresses: readonly string[], answered: boolean, env: E): void {
  const old = self.list.map(({ address }) => address)
  const added = addresses.filter((address) => !old.includes(address))
  const dropped = old.filter((address) => !addresses.includes(address))
  self.list = addresses.map((address) => self.list[old.indexOf(address)] ?? listed(address))
  if (added.length + dropped.length > 0) env.note({ type: 'list', added, dropped, answered })
}

/** Sends the lookup, or repeats it. The repetition stands in for the keepalives of a connection. */
export function lookUp(self: AddressList, env: E): void {
  if (self.query === null) self.lookups++
  self.query = { id: self.query?.id ?? -1 - env.elapsed(), heard: false }
  env.send(self.server, { type: 'Query', origin: env.self, id: self.query.id, index: self.index, mode: 'default' })
  env.setTimer('lookup', KEEPALIVE, { types: ['Answer', 'Waiting'], asked: ['Query'] })
}

export function onLookupTimer(self: AddressList, env: E): void {
  if (self.query?.heard === false) {
    self.silent = true
    self.server = nextAfter(env.founders('server'), self.server)
    if (env.config.mistakes.forgetOnSilence) {
      self.index = 0
      setList(self, [], false, env)
    }
  }
  lookUp(self, env)
}

/** Takes the registry's response to the lookup. Returns whether it is the answer. */
export function onLookupResponse(self: AddressList, from: ProcessId, message: Message, env: E): boolean {
  if ((message.type !== 'Answer' && message.type !== 'Waiting') || message.id !== self.query?.id) return false
  Object.assign(self, { server: from, silent: false, query: { id: message.id, heard: true } })
  if (message.type !== 'Answer') return false
  Object.assign(self, { query: null, copiedAt: env.elapsed() })
  env.cancelTimer('lookup')
  return true
}

/** Starts the next blocking query. An index that has fallen is reset, or no change would ever exceed it. */
export function watchFrom(self: AddressList, index: number, env: E): void {
  if (index >= self.index) self.index = index
  else if (!env.config.mistakes.keepFallenIndex) self.index = 0
  lookUp(self, env)
}

export function choose(self: AddressList, env: E): string | null {
  const healthy = self.list.filter(({ ejectedUntil }) => ejectedUntil <= env.elapsed())
  // Envoy's panic threshold: with under half left, all are used again.
  const isPanic = healthy.length * 2 < self.list.length && !env.config.mistakes.ejectAll
  const among = (isPanic ? self.list : healthy).map(({ address }) => address)
  if (among.length === 0) return null
  const random = () => among[Math.floor(env.random() * among.length)] as string
  const load = (address: string) => self.open.filter((one) => one.address === address).length
  const best = (addresses: string[], cost: (address: string) => number) => {
    const least = Math.min(...addresses.map(cost))
    const tied = addresses.filter((address) => cost(address) === least)
    return tied[self.turn++ % tied.length] as string
  }
  const { policy } = env.config
  if (policy === 'random') return random()
  if (policy === 'twoChoices') return best([random(), random()], load)
  if (policy === 'nearest') return best(among, (address) => Math.abs(zoneOf(processAt(address)) - zoneOf(env.self)))
  return best(among, policy === 'leastRequests' ? load : () => 0)
}

/** Records a result. With ejection, five errors in a row put the address aside for a while. */
export function record(self: AddressList, address: string, result: Result, env: E): void {
  const now = env.elapsed()
  self.list = self.list.map((one) => {
    if (one.address !== address) return one
    const next = {
      ...one,
      results: [...one.results.slice(-2), result],
      errorsInRow: result === 'ok' ? 0 : one.errorsInRow + 1,
    }
    if (next.errorsInRow < 5 || !env.config.ejection || one.ejectedUntil > now) return next
    const ejected = self.list.filter(({ ejectedUntil }) => ejectedUntil > now).length + 1
    if (ejected > ejectionLimit(self.list.length) && !env.config.mistakes.ejectAll) return next
    env.note({ type: 'ejected', address, ejected, of: self.list.length })
    const timesEjected = one.timesEjected + 1
    return { ...next, errorsInRow: 0, timesEjected, ejectedUntil: now + seconds(Math.min(300, 30 * timesEjected)) }
  })
}
