import { type Env, type OperationId, type ProcessId, requestClient } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import type { Message } from './messages.ts'
import type { KeyOperation, Outcome } from './operations.ts'
import { beside, route } from './routing.ts'
import { gather, scatter } from './search.ts'
import type { ClientState, Receipt } from './state.ts'
import { joinClocks, valuesOf, type VersionVector } from './store/versions.ts'

/** A client. It remembers each key's version vector and sends it as the context of writes. */
export const client = requestClient<Ring, ClientState>({
  requests: ['Get', 'Put', 'Find'],
  replies: ['GetReply', 'PutReply', 'Refusal', 'Found'],
  timer: 'patience',
  timeout: (config) => config.clientTimeout,
  start: () => ({
    kind: 'client',
    open: new Map(),
    last: null,
    seen: new Map(),
    shift: 0,
    turn: 0,
    asked: new Map(),
    sentAt: 0,
    searches: [],
    receipt: null,
    written: null,
    unconfirmed: null,
    sent: new Map(),
  }),
  copy: ({ seen, asked, sent }) => ({ seen: new Map(seen), asked: new Map(asked), sent: new Map(sent) }),

  request(self, { id, what }, env) {
    self.sentAt = env.elapsed()
    if (self.searches.length > 0) self.searches = self.searches.filter((search) => self.open.has(search.id))
    if (what.type === 'find') return scatter(self, id, what.value, what.via ?? beside(self, env), env)
    const to = what.via ?? route(self, what, env)
    self.asked.set(to, (self.asked.get(to) ?? 0) + 1)
    const kind = `${what.type === 'get' ? 'get' : 'put'} ${what.key[0]}`
    self.sent.set(kind, (self.sent.get(kind) ?? 0) + 1)
    return { id, to, message: requestOf(self, id, what, env) }
  },

  reply(self, from, message, env) {
    const request = 'operation' in message ? self.open.get(message.operation) : undefined
    if (request === undefined) return null
    const outcome = message.type === 'Found' ? gather(self, from, message) : outcomeOf(message, from)
    if (outcome === null) return null
    keepReceipt(self, { operation: request.id, what: request.what, outcome, isReply: true, at: env.elapsed() })
    // Another coordinator may reach more owners.
    if ('unavailable' in outcome) self.shift++
    if (request.what.type === 'find') return { id: request.id, outcome }
    const { key } = request.what
    if ('versions' in message) self.seen.set(key, joinClocks(self.seen.get(key) ?? {}, message.versions.clock))
    self.last = { operation: request.id, key }
    return { id: request.id, outcome }
  },

  timedOut(self, { id, what, server }, env) {
    self.shift++
    const why = what.type === 'find' ? 'not every server answered in time' : `no answer from ${server} in time`
    if (what.type !== 'find') self.last = { operation: id, key: what.key }
    const outcome: Outcome = { type: 'unknown', why }
    keepReceipt(self, { operation: id, what, outcome, isReply: false, at: env.elapsed() })
    return outcome
  },
})

function keepReceipt(self: ClientState, receipt: Receipt): void {
  const { what, outcome } = receipt
  self.receipt = receipt
  if (outcome.type === 'unknown' && what.type === 'put') self.unconfirmed = receipt
  if (outcome.type !== 'written') return
  self.written = receipt
  const earlier = self.unconfirmed?.what
  if (earlier?.type === 'put' && 'key' in what && earlier.key === what.key) self.unconfirmed = null
}

function requestOf(self: ClientState, operation: OperationId, what: KeyOperation, env: Env<Ring>): Message {
  const { key } = what
  if (what.type === 'get') return { type: 'Get', operation, client: env.self, key }
  const context: VersionVector = what.blind === true ? {} : (self.seen.get(key) ?? {})
  const value = what.type === 'put' ? what.value : null
  return { type: 'Put', operation, client: env.self, key, value, context, passedOn: false }
}

function outcomeOf(message: Ring['message'], via: ProcessId): Outcome | null {
  switch (message.type) {
    case 'GetReply':
      return { type: 'read', values: valuesOf(message.versions), versions: message.versions, via, from: message.from }
    case 'PutReply':
      return { type: 'written', dot: message.dot, values: valuesOf(message.versions), via, acks: message.acks }
    case 'Refusal':
      if (message.unavailable) return { type: 'failed', why: message.why, unavailable: message.unavailable }
      return { type: message.maybe ? 'unknown' : 'failed', why: message.why }
    default:
      return null
  }
}
