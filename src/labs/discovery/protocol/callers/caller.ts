import {
  FEATURES,
  featureText,
  type Env,
  type Micros,
  ms,
  type Process,
  type ProcessId,
  seconds,
} from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Discovery } from '../../types.ts'
import {
  firstAddresses,
  firstAnswer,
  lookUp,
  newList,
  onLookupResponse,
  onLookupTimer,
  setList,
  watchFrom,
} from './address-list.ts'
import { awaitedBy, forward, retry, settle } from './balancing.ts'
import { scheduleRetry, tally } from './retries.ts'
import { LEADER_KEY } from '../registry/catalog.ts'
import type { Message, Result } from '../messages.ts'
import { hasFeature, nextAfter, someOf, uniform, versionAt, without } from '../rules.ts'
import { firstRows, type Founding } from '../start.ts'
import type { Operation, Outcome, CallerState } from '../state.ts'

type E = Env<Discovery>
type Answer = Extract<Message, { type: 'Answer' }>

const DNS_ADDRESSES = 3
const REGISTRY_TIMEOUT = seconds(2)

/** Calls foo at a steady rate, and finds it in the way that `lookup` says. */
export const caller: Process<Discovery, CallerState> = {
  initialDisk: (env) =>
    hasFile(env) && env.founders('client').includes(env.self)
      ? { kind: 'file', addresses: firstAnswer(env), refreshAt: null }
      : null,

  start(durable, env) {
    const { lookup, requestEvery } = env.config
    const file = durable?.kind === 'file' ? durable : null
    const list = newList(hasFile(env) ? (file?.addresses ?? []) : knownAtStart(env), env)
    const isCached = list.list.length > 0 && (lookup === 'dns' || lookup === 'configured')
    const refreshAt = file?.refreshAt ?? (isCached ? uniform(env, 0, periodOf(env)) : 0)
    if (file?.refreshAt === null) env.persist({ ...file, refreshAt })
    const self: CallerState = {
      kind: 'caller',
      ...list,
      nextId: env.elapsed(),
      refreshAt,
      copiedAt: isCached ? refreshAt - periodOf(env) : null,
      queued: [],
      operations: {},
      succeeded: 0,
      failed: 0,
    }
    env.setTimer('request', uniform(env, 1, requestEvery))
    if (lookup === 'configured') env.setTimer('file', Math.max(0, refreshAt - env.elapsed()) + 1)
    if (lookup === 'watch') lookUp(self, env)
    return self
  },

  receive(self, from, message, env) {
    if (message.type === 'Reply') {
      if (env.config.retry && message.result === 'refused' && retry(self, message.id, message.address, env)) return
      if (message.result === 'ok' && message.service !== 'foo')
        env.note({ type: 'wrongService', address: message.address, service: message.service })
      close(self, message.id, message.result, message.address, env)
    } else if (message.type === 'Written') complete(self, message.id, { verdict: 'ok', text: 'ok' }, env)
    else if (onLookupResponse(self, from, message, env) && message.type === 'Answer') onAddresses(self, message, env)
    else if (message.type === 'Answer') {
      const type = self.operations[message.id]?.what.type
      complete(
        self,
        message.id,
        { verdict: 'ok', text: `${answerText(type, message, env.self)} (${sourceText(from, message)})` },
        env,
      )
    }
  },

  expire(self, timer, env) {
    if (timer === 'request') {
      env.setTimer('request', env.config.requestEvery)
      request(self, ++self.nextId, env)
    } else if (timer.startsWith('retry ')) request(self, Number(timer.slice('retry '.length)), env)
    else if (timer === 'file') lookUp(self, env)
    else if (timer === 'lookup') {
      onLookupTimer(self, env)
      flush(self, env)
    } else {
      const unanswered = awaitedBy(self, timer)
      if (unanswered !== undefined) return close(self, unanswered.id, 'timeout', null, env)
      giveUp(self, Number(timer.slice('giveUp '.length)), env)
    }
  },

  invoke(self, operation, env) {
    const id = ++self.nextId
    const origin = env.self
    const { what } = operation
    const to = serverFor(self, what)
    self.operations = { ...self.operations, [id]: { ...operation, server: to } }
    if (what.type === 'ask') return what.each === true ? requestEach(self, id, env) : request(self, id, env)
    if (what.type === 'write') env.send(to, { type: 'Write', origin, id, changes: what.changes })
    else {
      const filter = what.type === 'where' ? ({ ...what.filter, health: 'passing' } as const) : (what.filter ?? {})
      env.send(to, { type: 'Query', origin, id, index: 0, mode: what.mode ?? 'default', filter })
    }
    env.setTimer(`giveUp ${id}`, REGISTRY_TIMEOUT, { types: ['Answer', 'Written'], asked: ['Query', 'Write'] })
  },
  copy: (self) => ({ ...self }),
}

export const serverFor = (self: CallerState, what: Operation): ProcessId =>
  (what.type === 'ask' ? undefined : what.via) ?? self.server

/** Ends an unanswered operation. The next one goes to another server. */
function giveUp(self: CallerState, id: number, env: E): void {
  const { what, server } = self.operations[id] ?? {}
  if (server === self.server && since2.leavesSilentServer(env)) self.server = nextAfter(env.founders('server'), server)
  const isWrite = what?.type === 'write'
  complete(self, id, isWrite ? { verdict: 'open', text: 'unknown' } : { verdict: 'failed', text: 'no answer' }, env)
}

const hasFile = (env: Founding): boolean => env.config.lookup === 'configured' && since2.keepsFile(env)

const periodOf = ({ config }: E): Micros => (config.lookup === 'dns' ? config.dnsTtl : config.fileEvery)

function knownAtStart(env: E): readonly string[] {
  const { lookup } = env.config
  if (lookup === 'hardcoded') return firstRows(env).map(({ address }) => address)
  return lookup === 'balancer' ? env.founders('balancer') : fitting(firstAddresses(env), env)
}

/** A DNS answer holds at most three addresses: the nearest if they are sorted, else a random choice. */
function fitting(addresses: readonly string[], env: E): readonly string[] {
  if (env.config.lookup !== 'dns') return addresses
  return env.config.locality === 'near' ? addresses.slice(0, DNS_ADDRESSES) : someOf(addresses, DNS_ADDRESSES, env)
}

function onAddresses(self: CallerState, { rows, index }: Answer, env: E): void {
  const { lookup } = env.config
  const addresses = rows.map(({ address }) => address)
  setList(self, fitting(addresses, env), true, env)
  if (lookup === 'watch') return watchFrom(self, index, env)
  // An empty DNS answer is not cached.
  self.refreshAt = env.elapsed() + (lookup === 'dns' && self.list.length === 0 ? 0 : periodOf(env))
  if (lookup === 'configured') env.setTimer('file', periodOf(env))
  if (hasFile(env)) env.persist({ kind: 'file', addresses, refreshAt: self.refreshAt })
  flush(self, env)
}

function request(self: CallerState, id: number, env: E): void {
  tally(self, self.retried?.[id] === undefined ? 'fresh' : 'retries', env)
  const mustResolve = env.config.lookup === 'dns' && self.refreshAt <= env.elapsed() && !self.silent
  if (!mustResolve) return send(self, id, env)
  self.queued = [...self.queued, id]
  if (self.query === null) lookUp(self, env)
}

/** Sends one request for each instance. They all belong to the operation of the first. */
function requestEach(self: CallerState, first: number, env: E): void {
  const operation = self.operations[first]
  if (operation === undefined) return
  const ids = env.founders('instance').map((_, i) => (i === 0 ? first : ++self.nextId))
  self.operations = { ...self.operations, ...Object.fromEntries(ids.map((id) => [id, { ...operation, answers: 0 }])) }
  for (const id of ids) request(self, id, env)
}

/** The last of an operation's requests completes it. */
function countEach(self: CallerState, id: number, answers: number, env: E): void {
  const rest = without(self.operations, id)
  const open = Object.entries(rest).filter(([, one]) => one.id === self.operations[id]?.id)
  const all = env.founders('instance').length
  if (open.length === 0)
    return complete(self, id, { verdict: answers === all ? 'ok' : 'failed', text: `${answers} of ${all} answers` }, env)
  self.operations = { ...rest, ...Object.fromEntries(open.map(([key, one]) => [key, { ...one, answers }])) }
}

function flush(self: CallerState, env: E): void {
  for (const id of self.queued) send(self, id, env)
  self.queued = []
}

function send(self: CallerState, id: number, env: E): void {
  if (!forward(self, { origin: env.self, id }, env)) count(self, id, 'nobody', null, env)
}

function close(self: CallerState, id: number, result: Result, answeredBy: string | null, env: E): void {
  const address = settle(self, { origin: env.self, id }, result, env)
  if (address !== null) count(self, id, result, answeredBy ?? address, env)
}

export const RESULT_TEXT: Record<Result, string> = {
  ok: 'ok',
  refused: 'refused',
  error: 'error',
  timeout: 'no answer',
  nobody: 'no address known',
  disabled: 'disabled',
  denied: 'access denied',
  limited: 'over the limit',
}

function count(self: CallerState, id: number, result: Result, address: string | null, env: E): void {
  if (scheduleRetry(self, id, result, env)) return
  if (result === 'ok') tally(self, 'answered', env)
  self[result === 'ok' ? 'succeeded' : 'failed']++
  if (result !== 'ok') env.note({ type: 'failed', address, result })
  const answers = self.operations[id]?.answers
  if (answers !== undefined) return countEach(self, id, answers + Number(result === 'ok'), env)
  const verdict = result === 'ok' ? 'ok' : result === 'timeout' ? 'open' : 'failed'
  complete(
    self,
    id,
    { verdict, text: result === 'ok' ? `ok from ${address}, ${versionAt(address ?? '')}` : RESULT_TEXT[result] },
    env,
  )
}

function complete(self: CallerState, id: number, outcome: Outcome, env: E): void {
  const operation = self.operations[id]
  if (operation === undefined) return
  self.operations = without(self.operations, id)
  env.cancelTimer(`giveUp ${id}`)
  env.complete(operation.id, outcome)
}

function sourceText(server: ProcessId, { index, lastContact }: Answer): string {
  const age = lastContact > seconds(1) ? `, ${Math.round(lastContact / ms(1000))} s old` : ''
  return `${server}, index ${index}${age}`
}

function answerText(question: Operation['type'] | undefined, { rows, keys }: Answer, user: ProcessId): string {
  const list = (parts: string[]) => parts.join(', ') || 'nothing'
  if (question === 'where') return list(rows.map(({ address }) => address))
  if (question === 'health') return list(rows.map(({ id, status }) => `${id} ${status}`))
  if (question === 'leader') return keys[LEADER_KEY]?.value ?? 'nobody'
  const settings = Object.entries(keys).filter(([key]) => key !== LEADER_KEY)
  return list(
    settings.map(([key, { value }]) => {
      const feature = key.startsWith(FEATURES) ? key.slice(FEATURES.length) : ''
      if (feature === '') return `${key.replace(/^foo\//, '')} = ${value}`
      return featureText(feature, hasFeature(feature, user, Number.parseFloat(value)))
    }),
  )
}
