import { type Env, type Micros, type Process, seconds } from '../../../kit/index.ts'
import { since2 } from '../legacy/versions.ts'
import type { Action, Discovery, Durable } from '../types.ts'
import { type Change, rowOf } from './registry/catalog.ts'
import { admit, onEvents, watchKeys } from './etcd/configuration.ts'
import { healthOf, heartbeat, tellAgent } from './consul/registration.ts'
import { claim, elects } from './etcd/election.ts'
import { KEEPALIVE_RETRY } from './etcd/leases.ts'
import { leaseRulesOf } from './registration.ts'
import { isWarm } from './start.ts'
import type { Request, Result } from './messages.ts'
import { addressOf, generationAfterWipe, nextAfter, nextGeneration, uniform } from './rules.ts'
import type { InstanceState } from './state.ts'
import { dropJobs, finishJob, serve } from './work-queue.ts'

type E = Env<Discovery>

export const instance: Process<Discovery, InstanceState> = {
  initialDisk: (env) =>
    since2.startsFromDisk(env)
      ? { kind: 'instance', generation: env.founders('instance').includes(env.self) ? 0 : -1 }
      : null,

  start(durable, env) {
    const self = launch(generationOf(durable, env), env)
    self.confirmed = self.generation === 0 && isWarm(env) && env.founders('instance').includes(env.self)
    if (!self.confirmed) announce(self, env)
    else if (env.config.registration !== 'agent') env.setTimer('announce', uniform(env, 1, renewEvery(env)))
    begin(self, env)
    return self
  },

  receive(self, from, message, env) {
    if (message.type === 'Check') {
      const isThere = self.running && message.address === self.address
      env.send(from, { ...message, type: 'CheckReply', status: isThere ? healthOf(self) : 'critical' })
    } else if (message.type === 'Request') serve(self, { from, request: message }, resultOf(self, message, env), env)
    else if (!self.running) return
    else if (message.type === 'Events') onEvents(self, from, message, env)
    else if (message.type === 'Written' && message.id === self.wish) {
      Object.assign(self, { confirmed: true, isWaiting: false })
      if (env.config.registration === 'agent' || !self.wanted) env.cancelTimer('announce')
      else env.setTimer('announce', uniform(env, 1, renewEvery(env)))
    } else if (message.type === 'Renewed' && message.lease === self.address && self.wanted) {
      Object.assign(self, { confirmed: message.ok, server: from, isWaiting: false })
      if (message.ok) env.setTimer('announce', renewEvery(env))
      if (message.ok && !message.hasLeader && elects(env)) write(self, -1, [claim(self, env)], env)
    }
  },

  expire(self, timer, env) {
    if (timer === 'work') return finishJob(self, env)
    if (timer === 'watch') return watchKeys(self, env)
    if (timer === 'heartbeat') return heartbeat(self, env)
    if (self.isWaiting || !since2.keepsLeaseServer(env)) self.server = nextAfter(env.founders('server'), self.server)
    announce(self, env)
  },
  act,
  refusal(self, { type }) {
    if (type === 'reload' || type === 'publish') return 'an instance cannot do that'
    if (type === 'reuse') return self.running ? 'its address is still in use' : null
    return self.running || type === 'replace' ? null : 'it has stopped'
  },
  copy: (self) => ({ ...self }),
}

/** At time 0 it is still the instance that the run begins with. Every later start is a new one. */
function generationOf(durable: Durable | null, env: E): number {
  if (durable?.kind !== 'instance') return since2.startsFromDisk(env) ? generationAfterWipe(env.elapsed()) : 0
  const isFirst = durable.generation === 0 && env.elapsed() === 0 && since2.startsFromDisk(env)
  return isFirst ? 0 : successorOf(durable.generation, env)
}

const successorOf = (generation: number, env: E): number =>
  since2.keepsAddressesValid(env) ? nextGeneration(generation) : generation + 1

function launch(generation: number, env: E): InstanceState {
  env.persist({ kind: 'instance', generation })
  const address = addressOf(env.self, generation)
  const registration = {
    wanted: true,
    confirmed: false,
    isWaiting: false,
    wish: env.elapsed(),
    server: env.founders('server')[0] ?? env.self,
  }
  return {
    kind: 'instance',
    generation,
    address,
    service: 'foo',
    running: true,
    stoppedAt: null,
    behaviour: 'passing',
    ...registration,
    values: {},
    watch: { server: registration.server, revision: 0, heard: true },
    served: 0,
    window: { second: 0, count: 0 },
  }
}

function begin(self: InstanceState, env: E): void {
  watchKeys(self, env)
  if (env.config.registration === 'agent' && env.config.check === 'ttl')
    env.setTimer('heartbeat', uniform(env, 1, env.config.checkInterval / 3))
}

function act(self: InstanceState, action: Action, env: E): void {
  if (action.type === 'stop' || action.type === 'replace') dropJobs(self, env)
  if (action.type === 'behave') self.behaviour = action.as
  else if (action.type === 'reuse') Object.assign(self, { running: true, service: 'bar', wanted: false, values: {} })
  else if (action.type === 'stop') {
    Object.assign(self, { running: false, stoppedAt: env.elapsed() })
    for (const timer of ['announce', 'watch', 'heartbeat']) env.cancelTimer(timer)
    env.note({ type: 'stopped', address: self.address })
  } else {
    if (action.type === 'drain') Object.assign(self, { wanted: false, confirmed: false, wish: self.wish + 1 })
    else {
      Object.assign(self, launch(successorOf(self.generation, env), env))
      env.note({ type: 'started', address: self.address })
      begin(self, env)
    }
    announce(self, env)
  }
}

function resultOf(self: InstanceState, { origin, address, service }: Request, env: E): Result {
  if (!self.running || address !== self.address) return 'refused'
  if (service !== self.service && !env.config.mistakes.trustAddress) return 'refused'
  return self.behaviour === 'grey' || self.behaviour === 'critical' ? 'error' : admit(self, origin, env)
}

const renewEvery = ({ config }: E): Micros => leaseRulesOf(config).renewEvery(config)

function write(self: InstanceState, id: number, changes: readonly Change[], env: E): void {
  env.send(self.server, { type: 'Write', origin: env.self, id, changes })
}

/** Registers, deregisters or renews, and tries one server after another until it is answered. */
function announce(self: InstanceState, env: E): void {
  const { registration } = env.config
  const row = rowOf(env.self, self.address, 'passing')
  const lease = self.address
  const isKeepAlive = registration === 'lease' && self.confirmed && since2.keepsLeaseServer(env)
  self.isWaiting = true
  env.setTimer('announce', isKeepAlive ? KEEPALIVE_RETRY : seconds(1))
  if (registration === 'agent') tellAgent(self, env)
  else if (!self.wanted) write(self, self.wish, [{ type: 'revoke', lease }], env)
  else if (self.confirmed) env.send(self.server, { type: 'KeepAlive', origin: env.self, lease })
  else {
    const changes: Change[] = [
      { type: 'grant', lease, ttl: leaseRulesOf(env.config).ttl(env.config) },
      { type: 'register', row: { ...row, lease } },
    ]
    write(self, self.wish, elects(env) ? [...changes, claim(self, env)] : changes, env)
  }
}
