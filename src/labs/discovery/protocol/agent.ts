import { type Micros, seconds } from '../../../base/units.ts'
import type { Env, Process } from '../../../kernel/types.ts'
import type { Discovery } from '../types.ts'
import { type Health, rowOf } from './catalog.ts'
import { isWarm } from './start.ts'
import { addressOf, consulSyncInterval, nextAfter, numberOf, uniform } from './rules.ts'
import type { AgentState } from './state.ts'

type E = Env<Discovery>

const CHECK_TIMEOUT = seconds(10)
const REAP_EVERY = seconds(30)
const MIN_DEREGISTER_AFTER = seconds(60)

/** A Consul agent: it checks the instance on its machine, and makes the catalogue agree with what it knows. */
export const agent: Process<Discovery, AgentState> = {
  start(durable, env) {
    const id = `f${numberOf(env.self)}`
    const first =
      isWarm(env) && env.founders('agent').includes(env.self) ? rowOf(id, addressOf(id, 0), 'passing') : null
    const { entry, seq } = durable?.kind === 'agent' ? durable : { entry: first, seq: 0 }
    if (env.config.registration === 'agent') {
      env.setTimer('check', uniform(env, 1, env.config.checkInterval))
      env.setTimer('reap', uniform(env, 1, REAP_EVERY))
      env.setTimer('fullSync', durable === null ? syncInterval(env) : uniform(env, 1, seconds(3)))
    }
    const server = env.founders('server')[0] ?? env.self
    return { kind: 'agent', entry, seq, dirty: false, server, check: null, criticalSince: env.elapsed() }
  },

  receive(self, from, message, env) {
    if (message.type === 'Probe') {
      env.send(from, { type: 'Alive' })
      if (from !== self.server && self.dirty) env.setTimer('retry', uniform(env, 1, seconds(3)))
      self.server = from
    } else if (message.type === 'Register') {
      if (message.row?.address !== self.entry?.address || message.row?.service !== self.entry?.service) {
        // A new check is critical until it passes.
        self.entry = message.row && { ...message.row, status: 'critical' }
        Object.assign(self, { check: null, criticalSince: env.elapsed() })
        env.setTimer('check', uniform(env, 1, env.config.checkInterval))
        sync(self, env)
      }
      env.send(from, { type: 'Written', id: message.id })
    } else if (message.type === 'CheckReply' && message.id === self.check) checked(self, message.status, env)
    else if (message.type === 'Written' && message.id === self.seq) {
      self.dirty = false
      env.cancelTimer('retry')
    }
  },

  expire(self, timer, env) {
    if (timer === 'check') return self.check === null ? check(self, env) : checked(self, 'critical', env)
    if (timer === 'reap') return reap(self, env)
    if (timer === 'retry') self.server = nextAfter(env.founders('server'), self.server)
    else {
      env.setTimer('fullSync', syncInterval(env))
      env.note({ type: 'fullSync' })
    }
    sync(self, env)
  },

  act(self, _reload, env) {
    self.check = null
    env.setTimer('check', uniform(env, 1, env.config.checkInterval))
    if (env.config.mistakes.reloadForgets) setStatus(self, 'critical', null, env)
  },
  refusal(_self, { type }, { config }) {
    if (config.registration !== 'agent') return 'these instances register without an agent'
    return type === 'reload' ? null : 'an agent can only be reloaded'
  },
  copy: (self) => ({ ...self }),
}

function syncInterval(env: E): Micros {
  const { min, max } = consulSyncInterval(env.peers('agent').length)
  return uniform(env, seconds(min), seconds(max))
}

function check(self: AgentState, env: E): void {
  if (self.entry === null) return
  self.check = env.elapsed()
  env.send(self.entry.id, { type: 'Check', id: self.check, address: self.entry.address })
  env.setTimer('check', CHECK_TIMEOUT, { from: self.entry.id, types: ['CheckReply'], asked: ['Check'] })
}

function checked(self: AgentState, status: Health, env: E): void {
  self.check = null
  env.setTimer('check', env.config.checkInterval)
  setStatus(self, status, status, env)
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
  const [seq, row] = [++self.seq, self.entry]
  self.dirty = true
  env.persist({ kind: 'agent', entry: row, seq })
  env.send(self.server, {
    type: 'Write',
    origin: env.self,
    id: seq,
    changes: [{ type: 'sync', machine: env.self, seq, row }],
  })
  env.setTimer('retry', uniform(env, seconds(15), seconds(30)), { types: ['Written'], asked: ['Write'] })
}
