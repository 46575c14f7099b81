// What callers and load balancers share: a list of addresses, and the lookup that refreshes it.
import { type Env, type Micros, type ProcessId, seconds } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Discovery } from '../../types.ts'
import type { Message } from '../messages.ts'
import { nextAfter } from '../rules.ts'
import { type Filter, select } from '../registry/select.ts'
import { firstRows, type Founding, isWarm } from '../start.ts'
import type { Listed, AddressList } from '../state.ts'

type E = Env<Discovery>

const KEEPALIVE = seconds(2)

const listed = (address: string): Listed => ({ address, results: [], errorsInRow: 0, timesEjected: 0, ejectedUntil: 0 })

/** A load balancer asks for every instance, because it checks them itself. */
function filterOf({ config: { lookup, tag, locality } }: Founding): Filter {
  if (lookup === 'dns') return { health: 'notCritical', tag, locality }
  return lookup === 'balancer' ? { tag } : { health: 'passing', tag }
}

/** The answer to a lookup made before the run began. */
export const firstAnswer = (env: Founding): string[] =>
  isWarm(env) ? select(firstRows(env), filterOf(env), env.self).map(({ address }) => address) : []

/** A list is kept in memory, so a process that starts later has none. */
export const firstAddresses = (env: E): string[] => (env.elapsed() === 0 ? firstAnswer(env) : [])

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
    leadership: null,
    query: null,
    silent: false,
    bucketFullAt: 0,
    lookups: 0,
    rowsReceived: 0,
  }
}

export function setList(self: AddressList, addresses: readonly string[], answered: boolean, env: E): void {
  const old = self.list.map(({ address }) => address)
  const added = addresses.filter((address) => !old.includes(address))
  const dropped = old.filter((address) => !addresses.includes(address))
  self.list = addresses.map((address) => self.list[old.indexOf(address)] ?? listed(address))
  if (added.length + dropped.length > 0) env.note({ type: 'list', added, dropped, answered })
}

/** After an error, the registry may be another one, whose index has started again. */
const resetsIndex = (env: E): boolean => since2.forgetsIndexOnError(env) && !env.config.mistakes.keepFallenIndex

/** Sends the lookup, or repeats it. The repetition stands in for the keepalives of a connection. */
export function lookUp(self: AddressList, env: E): void {
  if (self.query === null) self.lookups++
  self.query = { id: self.query?.id ?? -1 - env.elapsed(), heard: false }
  // Consul's DNS allows stale reads, so it answers without a leader.
  const mode = env.config.lookup === 'dns' ? 'stale' : 'default'
  env.send(self.server, {
    type: 'Query',
    origin: env.self,
    id: self.query.id,
    index: self.index,
    mode,
    filter: filterOf(env),
    ...(self.index > 0 && self.leadership !== null && resetsIndex(env) && { leadership: self.leadership }),
  })
  env.setTimer('lookup', KEEPALIVE, { types: ['Answer', 'Waiting'], asked: ['Query'] })
}

export function onLookupTimer(self: AddressList, env: E): void {
  if (self.query?.heard === false) {
    self.silent = true
    self.server = nextAfter(env.founders('server'), self.server)
    if (resetsIndex(env)) self.index = 0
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
  Object.assign(self, { query: null, copiedAt: env.elapsed(), leadership: message.leadership ?? null })
  self.rowsReceived += message.rows.length
  env.cancelTimer('lookup')
  return true
}

/** Starts the next blocking query. An index that has fallen is reset, or no change would ever exceed it. */
export function watchFrom(self: AddressList, index: number, env: E): void {
  if (index >= self.index) self.index = index
  else if (!env.config.mistakes.keepFallenIndex) self.index = 0
  const wait = self.index > 0 && env.config.registration === 'agent' ? takeToken(self, env) : 0
  if (wait === 0) return lookUp(self, env)
  env.note({ type: 'limited', wait })
  env.setTimer('lookup', wait)
}

/** A token bucket that holds two tokens. Returns the wait until one is free. */
function takeToken(self: AddressList, env: E): Micros {
  const now = env.elapsed()
  const every = env.config.watchEvery
  const wait = every === 0 ? 0 : Math.max(0, self.bucketFullAt - every - now)
  self.bucketFullAt = Math.max(self.bucketFullAt, now) + every
  return wait
}
