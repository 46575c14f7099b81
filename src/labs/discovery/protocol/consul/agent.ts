import { type Env, type Micros, type Process, seconds } from '../../../../kit/index.ts'
import { since2, since3 } from '../../legacy/versions.ts'
import type { Discovery } from '../../types.ts'
import { type Health, type Row, rowOf } from '../registry/catalog.ts'
import { type Founding, isWarm } from '../start.ts'
import { addressOf, nextAfter, numberOf, uniform } from '../rules.ts'
import type { AgentState } from '../state.ts'
import { passOn } from './machines.ts'
import { consulSyncInterval } from './sync-interval.ts'

type E = Env<Discovery>

const CHECK_TIMEOUT = { http: seconds(10), script: seconds(30) }
/** Above every threshold. */
const MANY = 1000
const SERVER_UP_STAGGER = seconds(3)
const REAP_EVERY = seconds(30)
const MIN_DEREGISTER_AFTER = seconds(60)

/** A Consul agent: it checks the instance on its machine, and makes the catalogue agree with what it knows. */
export const agent: Process<Discovery, AgentState> = {
  initialDisk: (env) => (since2.startsFromDisk(env) ? firstDisk(env) : null),

  start(durable, env) {
    // Without its disk it knows no instance. The time exceeds the number of every sync that it has sent.
    const blank = since2.startsFromDisk(env) ? { entry: null, seq: env.elapsed() } : firstDisk(env)
    const { entry, seq } = durable?.kind === 'agent' ? durable : blank
    const server = env.founders('server')[0] ?? env.self
    const checks = { check: null, failures: 0, successes: MANY, criticalSince: env.elapsed() }
    const self: AgentState = { kind: 'agent', entry, seq, order: 0, dirty: false, server, fullSyncAt: 0, ...checks }
    if (env.config.registration !== 'agent') return self
    const isRestart = env.elapsed() > 0 || (durable === null && since2.startsFromDisk(env))
    // Consul keeps only the status of TTL checks on disk.
    if (isRestart && entry !== null && env.config.check !== 'ttl') self.entry = { ...entry, status: 'critical' }
    startCheck(self, isRestart, env)
    env.setTimer('reap', uniform(env, 1, REAP_EVERY))
    planFullSync(self, isRestart ? uniform(env, 1, SERVER_UP_STAGGER) : syncInterval(env), env)
    return self
  },

  receive(self, from, message, env) {
    if (message.type === 'Probe') {
      env.send(from, { type: 'Alive' })
      if (from !== self.server && self.dirty) {
        env.setTimer('retry', uniform(env, 1, SERVER_UP_STAGGER))
        if (since3.retriesAtProber(env)) self.hasNewLeader = true
      }
      self.server = from
    } else if (message.type === 'ServerUp') {
      self.server = from
      planFullSync(self, uniform(env, 1, SERVER_UP_STAGGER), env)
    } else if (message.type === 'Register') {
      const { order = 0 } = message
      if (order < self.order) return
      self.order = order
      register(self, message.row, env)
      env.send(from, { type: 'Written', id: message.id })
    } else if (message.type === 'CheckReply' && message.id === self.check) checked(self, message.status, env)
    else if (message.type === 'Heartbeat' && message.address === self.entry?.address) checked(self, message.status, env)
    else if ('machine' in message) passOn(from, message, env)
    else if (message.type === 'MachineRows') compare(self, message.rows, env)
    else if (message.type === 'Written' && message.id === self.seq) {
      self.dirty = false
      env.cancelTimer('retry')
    }
  },

  expire(self, timer, env) {
    if (timer === 'check') onCheckTimer(self, env)
    else if (timer === 'reap') reap(self, env)
    else if (timer === 'retry') {
      if (!self.hasNewLeader) self.server = nextAfter(env.founders('server'), self.server)
      sync(self, env)
    } else {
      planFullSync(self, syncInterval(env), env)
      env.note({ type: 'fullSync' })
      env.send(self.server, { type: 'ReadMachine' })
      awaitRegistry(env)
    }
  },

  act(self, _reload, env) {
    startCheck(self, true, env)
    if (env.config.mistakes.reloadForgets) setStatus(self, 'critical', null, env)
  },
  refusal(_self, { type }, { config }) {
    if (config.registration !== 'agent') return 'these instances register without an agent'
    return type === 'reload' ? null : 'an agent can only be reloaded'
  },
  copy: (self) => ({ ...self }),
}

function firstDisk(env: Founding) {
  const id = `f${numberOf(env.self)}`
  const hasEntry = env.config.registration === 'agent' && isWarm(env) && env.founders('agent').includes(env.self)
  return { kind: 'agent', entry: hasEntry ? rowOf(id, addressOf(id, 0), 'passing') : null, seq: 0 } as const
}

function syncInterval(env: E): Micros {
  const { min, max } = consulSyncInterval(env.peers('agent').length)
  return uniform(env, seconds(min), seconds(max))
}

function planFullSync(self: AgentState, after: Micros, env: E): void {
  self.fullSyncAt = env.elapsed() + after
  env.setTimer('fullSync', after)
}

/** Anti-entropy: the agent is right, and writes only if the catalogue differs. */
function compare(self: AgentState, rows: readonly Row[], env: E): void {
  const isSame = JSON.stringify(rows) === JSON.stringify(self.entry === null ? [] : [self.entry])
  if (self.dirty || !isSame) sync(self, env)
  else env.cancelTimer('retry')
}

function register(self: AgentState, row: Row | null, env: E): void {
  if (row?.address === self.entry?.address && row?.service === self.entry?.service) return
  // A new check is critical until it passes.
  self.entry = row && { ...row, status: 'critical' }
  self.criticalSince = env.elapsed()
  startCheck(self, true, env)
  sync(self, env)
}

/** A new check starts with both counts at their thresholds, so that its first result takes effect at once. */
function startCheck(self: AgentState, isNew: boolean, env: E): void {
  const { check, checkInterval } = env.config
  self.check = null
  if (isNew) Object.assign(self, { failures: MANY, successes: MANY })
  env.setTimer('check', check === 'ttl' ? checkInterval : uniform(env, 1, checkInterval))
}

function onCheckTimer(self: AgentState, env: E): void {
  const { check } = env.config
  if (self.entry === null) return
  if (check === 'ttl' || self.check !== null) return checked(self, 'critical', env)
  self.check = env.elapsed()
  env.send(self.entry.id, { type: 'Check', id: self.check, address: self.entry.address })
  env.setTimer('check', CHECK_TIMEOUT[check], { from: self.entry.id, types: ['CheckReply'], asked: ['Check'] })
}

/** A warning counts as a success. TTL checks have no thresholds. */
function checked(self: AgentState, status: Health, env: E): void {
  const { check, checkInterval, failuresBeforeCritical, successBeforePassing } = env.config
  const hasFailed = status === 'critical'
  self.check = null
  self.failures = hasFailed ? Math.min(MANY, self.failures + 1) : 0
  self.successes = hasFailed ? 0 : Math.min(MANY, self.successes + 1)
  env.setTimer('check', checkInterval)
  const isEnough = hasFailed ? self.failures >= failuresBeforeCritical : self.successes >= successBeforePassing
  if (check === 'ttl' || isEnough) setStatus(self, status, status, env)
}

function setStatus(self: AgentState, status: Health, result: Health | null, env: E): void {
  if (self.entry === null || self.entry.status === status) return
  self.entry = { ...self.entry, status }
  self.criticalSince = env.elapsed()
  env.note({ type: 'health', status, checked: result })
  sync(self, env)
}

function reap(self: AgentState, env: E): void {
  const after = env.config.deregisterAfter
  env.setTimer('reap', REAP_EVERY)
  if (after === 0 || self.entry?.status !== 'critical') return
  if (env.elapsed() - self.criticalSince <= Math.max(after, MIN_DEREGISTER_AFTER)) return
  self.entry = null
  sync(self, env)
}

function sync(self: AgentState, env: E): void {
  const seq = ++self.seq
  const row = self.entry
  self.dirty = true
  if (self.hasNewLeader) self.hasNewLeader = false
  env.persist({ kind: 'agent', entry: row, seq })
  env.send(self.server, {
    type: 'Write',
    origin: env.self,
    id: seq,
    changes: [{ type: 'sync', machine: env.self, seq, row }],
  })
  awaitRegistry(env)
}

function awaitRegistry(env: E): void {
  const awaited = { types: ['Written', 'MachineRows'], asked: ['Write', 'ReadMachine'] }
  env.setTimer('retry', uniform(env, seconds(15), seconds(30)), awaited)
}
