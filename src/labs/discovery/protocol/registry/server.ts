import { type Env, ms, type Process, type ProcessId, seconds } from '../../../../kit/index.ts'
import { since2, since4 } from '../../legacy/versions.ts'
import type { Discovery } from '../../types.ts'
import { apply, type Catalog, type Change, fooRows } from './catalog.ts'
import { firstSnapshot, NO_SNAPSHOT } from '../start.ts'
import { announceReturn, onAlive, onIndirect, probeMachines } from '../consul/machines.ts'
import { extend, renew, takeExpired } from './leases.ts'
import {
  awaitLeader,
  campaign,
  compact,
  entriesBetween,
  propose,
  receiveLog,
  replicate,
  stepDown,
  heartbeat,
  holdsLease,
  lengthOf,
  timesOf,
} from './log.ts'
import type { KeepAlive, LogEntry, Message, Query, Response, Snapshot, Write } from '../messages.ts'
import { answer, endWaits, lastContact, respond, sendEvents, serve, wake } from './queries.ts'
import { uniform, without } from '../rules.ts'
import { type ServerState, TICK } from './server-state.ts'

type E = Env<Discovery>
const HOLD = seconds(2)
/** An agent's full sync accepts a read of this age. */
const MAX_STALE = seconds(2)

const diskWith = (base: Snapshot) => ({ kind: 'server', term: 0, votedFor: null, base, log: [] }) as const

/** A registry server. */
export const server: Process<Discovery, ServerState> = {
  initialDisk: (env) => (since2.startsFromDisk(env) ? diskWith(firstSnapshot(env)) : null),

  start(durable, env) {
    const isWiped = durable === null && since2.startsFromDisk(env)
    const blank = diskWith(isWiped ? NO_SNAPSHOT : firstSnapshot(env))
    const { term, votedFor, base, log } = durable?.kind === 'server' ? durable : blank
    // The first server stands for election at once, so that a run need not begin with a wait.
    if (term === 0 && !isWiped && env.self === env.founders('server')[0]) env.setTimer('election', ms(1))
    else awaitLeader(env)
    env.setTimer('tick', uniform(env, 1, TICK))
    const election = { role: 'follower', term, votedFor, votes: [], leader: null, contactAt: env.elapsed() } as const
    const timed = { waits: {}, keyWatchers: {}, held: [], leaseEnds: {}, machineEnds: {}, renewals: 0, ticks: 0 }
    return {
      kind: 'server',
      ...election,
      joined: false,
      startLength: base.length + log.length,
      hasReturned: (isWiped || env.elapsed() > 0) && since2.syncsWhenServerReturns(env),
      base,
      log,
      commit: base.length,
      ready: false,
      peers: {},
      catalog: base.catalog,
      ...timed,
    }
  },

  receive(self, from, message, env) {
    if ('term' in message) {
      commitUpTo(self, receiveLog(self, from, message, env), env)
      self.joined ||= hasLeader(self) && hasReplayed(self, env)
      if (self.hasReturned && self.joined) announceReturn(self, env)
      if (self.held.length > 0) retryHeld(self, env)
    } else if (isResponse(message)) relay(message, env)
    else if ((message.type === 'Write' || message.type === 'Query') && mustHold(self, message))
      self.held = [
        ...self.held.filter(({ until }) => until > env.elapsed()),
        { from, request: message, until: env.elapsed() + HOLD },
      ]
    else if (message.type === 'Write' || message.type === 'Query' || message.type === 'KeepAlive')
      onRequest(self, from, message, env)
    else if (message.type === 'Watch') sendEvents(self, from, message.revision, env)
    else if (message.type === 'ReadMachine' && hasLeader(self) && lastContact(self, env) <= MAX_STALE)
      env.send(from, { type: 'MachineRows', rows: self.catalog.rows.filter(({ machine }) => machine === from) })
    else if (message.type === 'Alive' && self.ready) onAlive(self, from, env)
    else if ('machine' in message) onIndirect(self, from, message, env)
  },

  expire: (self, timer, env) => (timer === 'election' ? campaign : timer === 'tick' ? tick : heartbeat)(self, env),
  copy: (self) => ({ ...self, machineEnds: { ...self.machineEnds } }),
}

const hasLeader = ({ role, ready, leader }: ServerState): boolean => (role === 'leader' ? ready : leader !== null)

/** A server starts from its snapshot, and applies the rest of its log when a leader says that it is committed. */
const hasReplayed = (self: ServerState, env: E): boolean =>
  self.commit >= Math.min(self.startLength, lengthOf(self)) || !since4.replaysBeforeReads(env)

const mustHold = (self: ServerState, request: Write | Query): boolean =>
  request.type === 'Query' && request.mode === 'stale' ? !self.joined : !hasLeader(self)

const isResponse = (message: Message): message is Response =>
  message.type === 'Written' || message.type === 'Waiting' || message.type === 'Answer' || message.type === 'Renewed'

function relay({ origin, ...response }: Response, env: E): void {
  if (origin !== undefined) env.send(origin, response)
}

function retryHeld(self: ServerState, env: E): void {
  if (!hasLeader(self) || !self.joined) return
  for (const { from, request, until } of self.held) if (until > env.elapsed()) onRequest(self, from, request, env)
  self.held = []
}

function tick(self: ServerState, env: E): void {
  env.setTimer('tick', TICK)
  self.ticks++
  if (self.role === 'leader' && !holdsLease(self, env) && env.elapsed() - self.contactAt > timesOf(env).leaderLease)
    stepDown(self, env)
  // A watcher whose server no longer leads asks again.
  if (!self.ready && Object.keys(self.waits).length > 0) self.waits = {}
  endWaits(self, env)
  replicate(self, env)
  if (self.ready && env.config.registration === 'agent') probeMachines(self, env)
  if (self.leader === null) return
  for (const lease of takeExpired(self, env))
    onRequest(self, env.self, { type: 'Write', origin: env.self, id: 0, changes: [{ type: 'revoke', lease }] }, env)
}

function onRequest(self: ServerState, from: ProcessId, request: Write | Query | KeepAlive, env: E): void {
  if (request.type === 'Query' && request.mode === 'stale') return answer(self, request, env)
  if (self.role !== 'leader') {
    if (self.leader === null || from !== request.origin) return
    env.send(self.leader, since2.relaysAnswers(env) && from !== env.self ? { ...request, via: env.self } : request)
  } else if (request.type === 'Write') {
    for (const change of request.changes)
      if (change.type === 'revoke' && env.founders('server').includes(request.origin))
        env.note({ type: 'revoking', lease: change.lease, term: self.term, clock: env.elapsed() })
    propose(self, request.changes, request.origin === env.self ? null : request, env)
  } else if (self.ready && holdsLease(self, env)) {
    if (request.type === 'KeepAlive') renew(self, request, env)
    else if (request.mode === 'consistent') propose(self, [], request, env)
    else serve(self, request, env)
  }
}

function commitUpTo(self: ServerState, commit: number, env: E): void {
  for (const entry of entriesBetween(self, self.commit, commit)) {
    const before = self.catalog
    self.commit++
    self.catalog = entry.changes.reduce((catalog, change) => apply(catalog, change, env), before)
    if (self.role === 'leader' && entry.term === self.term) onCommitted(self, entry, before, env)
  }
  for (const [watcher, revision] of Object.entries(self.keyWatchers))
    if (revision < self.catalog.revision) sendEvents(self, watcher, revision, env)
  compact(self, env)
}

function onCommitted(self: ServerState, { changes, request }: LogEntry, before: Catalog, env: E): void {
  const isRestored = self.catalog.restores > before.restores
  // A new leader cannot know when leases were last renewed, so each gets its whole TTL and a second more.
  if (!self.ready || isRestored)
    for (const lease of Object.keys(self.catalog.leases)) extend(self, lease, seconds(1), env)
  self.ready = true
  for (const change of changes) timeChange(self, change, env)
  if (isRestored) env.note({ type: 'restored', from: before.fooIndex, to: self.catalog.fooIndex })
  else noteRows(self, before, env)
  wake(self, before, env)
  if (request?.type === 'Query') answer(self, request, env)
  else if (request !== null) respond(request, { type: 'Written', id: request.id }, env)
}

function timeChange(self: ServerState, change: Change, env: E): void {
  if (change.type === 'grant') extend(self, change.lease, 0, env)
  else if (change.type === 'revoke') self.leaseEnds = without(self.leaseEnds, change.lease)
  else if (change.type === 'machine' && !change.alive) env.note({ type: 'machineLost', machine: change.machine })
}

function noteRows(self: ServerState, before: Catalog, env: E): void {
  const old = fooRows(before)
  const now = fooRows(self.catalog)
  const position = self.commit
  for (const row of old)
    if (!now.some(({ address }) => address === row.address)) env.note({ type: 'removed', row, position })
  for (const row of now) {
    const was = old.find(({ address }) => address === row.address)
    if (was === undefined) env.note({ type: 'listed', row, position })
    else if (was.status !== row.status) env.note({ type: 'status', row, status: row.status })
  }
}
