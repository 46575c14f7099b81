import type { Env, Process, ProcessId } from '../../../kit/index.ts'
import {
  join,
  leave,
  onJoinTimeout,
  onLeaveTick,
  onPushPull,
  onPushPullTick,
  onReconnectTick,
  schedulePushPull,
} from './joining.ts'
import { believe, hear, isMember, onSuspicionTimeout } from './membership.ts'
import { MemberList } from './member-list.ts'
import { HEAD, type Message, type Updates } from './messages.ts'
import { beginProbe, onAck, onIndirectPing, onNack, onProbeTimer, onRelayTimeout, onStreamAck } from './probing.ts'
import { shuffled } from './probe-order.ts'
import { Queue } from './queue.ts'
import { FIRST_INCARNATION, type Roster, rosterOf } from './roster.ts'
import { since3, since7 } from '../legacy/versions.ts'
import { hearRumour, mustStartAsking, onFeedback, onRumours, onRumourTick, startAsking, tell } from './rumours.ts'
import { broadcast, onGossipTick, piggyback, sendDatagram, sendStream } from './sending.ts'
import { stamped, valueProblem } from './stamps.ts'
import {
  copyState,
  makeState,
  newTally,
  NO_COUNTERS,
  NO_ENTRIES,
  NO_NAMES,
  NO_RUMOURS,
  NONE,
  NOTHING_HEARD,
  type ServerState,
} from './state.ts'
import type { Action, Gossip, Timer } from '../types.ts'
import { onCounters, onCounterTick, onCounterTimer, sendCounters, startCounters } from './counters.ts'
import { givenState, takeGivenTable } from './given-state.ts'
import { onHeartbeat, onHeartbeatTick, onSilence, startHeartbeats } from './heartbeats.ts'

/** A member of the cluster. All servers are alike. */
export const server: Process<Gossip> = {
  start(durable, env) {
    // In a preformed cluster, the initial servers know each other. A server that starts later knows only itself.
    const isSwim = env.config.detector === 'swim'
    const formed =
      !isSwim || (env.config.bootstrap === 'formed' && env.elapsed() === 0 && foundersOf(env).has.has(env.self))
    const self = newState(formed, env)
    const given = givenState(env.config)
    if (!formed) announceAndJoin(self, env)
    else if (isSwim && given !== null) takeGivenTable(self, given, env)
    if (isSwim) startTicking(self, env)
    else if (env.config.detector === 'gossip') startCounters(self, env)
    else startHeartbeats(self, env)
    if (durable?.hasLeft) env.persist({ hasLeft: false })
    return self
  },

  receive(self, from, message, env) {
    if (self.phase === 'left') return
    if (env.config.handling > 0) env.busy(env.config.handling)
    if (self.touched.length > 0) self.touched = NOTHING
    answer(self, from, message, env)
    if ('updates' in message && message.updates.length > 0) hearAll(self, from, message.updates, env)
  },

  expire(self, timer, env) {
    if (self.touched.length > 0) self.touched = NOTHING
    if (self.phase !== 'left') onTimer(self, timer, env)
  },

  invoke(self, { id, what }, env) {
    env.complete(id, { type: self.phase !== 'left' && tell(self, what.rumour, env) ? 'told' : 'known' })
  },

  act(self, action, env) {
    if (self.touched.length > 0) self.touched = NOTHING
    act(self, action, env)
  },

  refusal(self, action, { config }) {
    if (action.type === 'sendTable')
      return config.detector === 'gossip' ? null : 'only the detector “gossip” has heartbeat tables'
    if (config.detector !== 'swim' && !['tell', 'write', 'read'].includes(action.type))
      return 'with plain heartbeats, nobody probes, joins or leaves'
    if (self.phase === 'left' && action.type !== 'join') return 'it has left the cluster'
    if (action.type === 'leave' && self.phase === 'leaving') return 'it is leaving'
    if (action.type === 'join' && self.phase === 'leaving') return 'it is leaving'
    if (action.type === 'write') return valueProblem(action.value)
    if (action.type === 'tell' && self.rumours.has(action.rumour)) return `it knows ${action.rumour} already`
    return action.type === 'probeNow' && self.probe !== null ? 'a probe is under way' : null
  },

  dueOnConfigure: (self, place) => (since7.pullsAtOnce(place) && mustStartAsking(self, place.config) ? 'pull' : null),

  prefetch({ place, order, second, bytesBefore }, expires) {
    return place ^ second ^ bytesBefore ^ (expires ? order.size ^ order.key1 : 0)
  },

  nextRecipient: ({ members, upcoming }) => (upcoming < 0 ? null : members.at(upcoming)),

  copy: copyState,
}

const NOTHING: readonly ProcessId[] = []

/** The servers that know each other from the start. With heartbeats, a list holds every server. */
const foundersOf = (env: Env<Gossip>): Roster =>
  rosterOf(
    since7.joinsUnlessFounder(env) && env.config.detector === 'swim' ? env.founders('server') : env.peers('server'),
  )

function newState(formed: boolean, env: Env<Gossip>): ServerState {
  const { probeInterval, gossipInterval } = env.config
  const now = env.elapsed()
  const members = MemberList.of(formed ? foundersOf(env) : undefined)
  return makeState({
    kind: 'server',
    phase: formed ? 'member' : 'joining',
    incarnation: FIRST_INCARNATION,
    members,
    news: new Queue(),
    events: new Queue(),
    suspicions: NO_ENTRIES,
    score: 0,
    seq: Math.floor(env.random() * 4294967296) | 0,
    probe: null,
    order: shuffled(members.slots, () => env.random()),
    place: 0,
    upcoming: -1,
    probes: 0,
    phaseOfProbe: now + Math.floor(env.random() * probeInterval),
    phaseOfGossip: now + Math.floor(env.random() * gossipInterval),
    gossiping: false,
    staggered: !since3.staggersPushPull(env),
    relays: NO_ENTRIES,
    rumours: NO_RUMOURS,
    heard: NOTHING_HEARD,
    newestWrite: null,
    hot: NONE,
    asking: false,
    lost: NO_NAMES,
    leftAt: 0,
    startedAt: now,
    requests: NONE,
    missed: NONE,
    compared: NONE,
    heartbeats: NONE,
    counters: NO_COUNTERS,
    merged: null,
    second: 0,
    messagesNow: 0,
    messagesBefore: 0,
    bytesNow: 0,
    bytesBefore: 0,
    tally: newTally(),
    touched: NOTHING,
  })
}

function announceAndJoin(self: ServerState, env: Env<Gossip>): void {
  believe(self, env.self, 'alive', self.incarnation, env)
  if (since7.announcesItself(env))
    broadcast(self, { type: 'alive', node: env.self, incarnation: self.incarnation }, env)
  join(self, env)
}

/** Staggers the ticks randomly, so that servers do not act in step (memberlist `state.go`, triggerFunc). */
function startTicking(self: ServerState, env: Env<Gossip>): void {
  const { config } = env
  env.setTimer('probe', self.phaseOfProbe - env.elapsed())
  env.setTimer('pushPull', Math.floor(env.random() * Math.max(config.pushPullInterval, config.probeInterval)))
  env.setTimer('reconnect', Math.floor(env.random() * Math.max(config.reconnectInterval, config.probeInterval)))
  startAsking(self, env)
}

function answer(self: ServerState, from: ProcessId, message: Message, env: Env<Gossip>): void {
  switch (message.type) {
    case 'Heartbeat':
      return onHeartbeat(self, from, message.sentAt, env)
    case 'Counters':
      return onCounters(self, from, message.rows, env)
    case 'Ping':
      env.trace?.('ping.ack', true, { from })
      return sendDatagram(self, from, { type: 'Ack', seq: message.seq, updates: piggyback(self, HEAD, env) }, env)
    case 'Ack':
      return onAck(self, from, message.seq, env)
    case 'IndirectPing':
      return onIndirectPing(self, from, message.seq, message.target, env)
    case 'Nack':
      return onNack(self, message.seq)
    case 'StreamPing':
      return sendStream(self, from, { type: 'StreamAck', seq: message.seq }, env)
    case 'StreamAck':
      return onStreamAck(self, message.seq)
    case 'PushPull':
      return onPushPull(self, from, message, env)
    case 'Rumours':
      return onRumours(self, from, message, env)
    case 'Feedback':
      return onFeedback(self, message, env)
    case 'Gossip':
      return
  }
}

function hearAll(self: ServerState, from: ProcessId, updates: Updates, env: Env<Gossip>): void {
  for (const update of updates) {
    if (update.type === 'rumour') hearRumour(self, update.rumour, from, env)
    else hear(self, from, update, env)
  }
}

function onTimer(self: ServerState, timer: Timer, env: Env<Gossip>): void {
  switch (timer) {
    case 'probe':
      startAsking(self, env)
      return onProbeTimer(self, env)
    case 'heartbeat':
      startAsking(self, env)
      return env.config.detector === 'gossip' ? onCounterTick(self, env) : onHeartbeatTick(self, env)
    case 'gossip':
      return onGossipTick(self, env)
    case 'pushPull':
      return onPushPullTick(self, env)
    case 'join':
      return onJoinTimeout(self, env)
    case 'leave':
      return onLeaveTick(self, env)
    case 'reconnect':
      return onReconnectTick(self, env)
    case 'pull':
      return startAsking(self, env)
    case 'rumour':
      return onRumourTick(self, env)
    default:
      if (timer.startsWith('suspect ')) onSuspicionTimeout(self, timer.slice('suspect '.length), env)
      else if (timer.startsWith('silence ')) onSilence(self, timer.slice('silence '.length), env)
      else if (timer.startsWith('row ')) onCounterTimer(self, timer.slice('row '.length), env)
      else onRelayTimeout(self, Number(timer.slice('relay '.length)) | 0, env)
  }
}

function record(self: ServerState, asker: string | undefined, wrote: string | null, env: Env<Gossip>): void {
  const client = typeof asker === 'string' ? asker : null
  const request = { client, at: env.elapsed(), known: self.rumours.size, wrote }
  self.requests = [...self.requests.filter((one) => one.client !== client), request]
}

function act(self: ServerState, action: Action, env: Env<Gossip>): void {
  switch (action.type) {
    case 'tell':
      tell(self, action.rumour, env)
      return
    case 'write': {
      const rumour = stamped(self, action.value, env.now())
      tell(self, rumour, env)
      return record(self, action.client, rumour, env)
    }
    case 'read':
      record(self, action.client, null, env)
      return env.note({ type: 'answers' })
    case 'leave':
      return leave(self, env)
    case 'sendTable':
      return sendCounters(self, action.to, env)
    case 'probeNow':
      return beginProbe(self, env)
    case 'join':
      if (isMember(self)) return join(self, env, action.via)
      Object.assign(self, newState(false, env))
      believe(self, env.self, 'alive', self.incarnation, env)
      join(self, env, action.via)
      startTicking(self, env)
      if (!since3.staggersPushPull(env)) schedulePushPull(self, env)
  }
}
