import type { Env, Place, Process, ProcessId } from '../../../kit/index.ts'
import * as v3 from '../legacy/v3.ts'
import { since4, since5 } from '../legacy/versions.ts'
import type { Ring } from '../types.ts'
import { antiEntropy, antiEntropyDelay, compareWith, onExchange, onTree } from './anti-entropy.ts'
import { hearOfJoiner } from './cassandra/eviction.ts'
import { beginStartup, endStartup, handledAtStartup } from './cassandra/startup.ts'
import {
  coordinateGet,
  coordinatePut,
  onForwardTimeout,
  onPutAccepted,
  onReplicaStored,
  onReplicaValue,
} from './coordinator.ts'
import { clearSuspicion } from './failure-detection.ts'
import { broadcastView, gossip, learnView, onGossip, onGossipTimeout, sendView } from './gossip.ts'
import { handHintsBack, loseParcels, onHandOff, onHandOffStored } from './handoff.ts'
import {
  announce,
  beginJoin,
  beginLeave,
  leaveRefusal,
  moveToken,
  newcomer,
  onSettle,
  onStreamRequest,
  rackOf,
  remove,
} from './membership.ts'
import { checkLeftovers, onCheckCopies, onCopiesChecked } from './rebalance/cleanup.ts'
import { hasCopiesToPlan, sendNewCopies } from './rebalance/new-copies.ts'
import { beginRepair, onCompared, onRepairTimeout } from './rebalance/repair.ts'
import { onReplicaTimeout, replanWrites } from './replica-selection.ts'
import { onReadReplica, onWriteReplica } from './replica.ts'
import { onRequestTimeout } from './request.ts'
import { onFind } from './search.ts'
import { copyServer, type Durable, type ServerState } from './state.ts'
import { EMPTY_SHELF } from './store/shelf.ts'
import { afterMove, isRemoved, type Member, ringOf } from './store/view.ts'
import { givenDisk } from './given-disk.ts'
import { hasLevel } from './config.ts'

/** A server of the store. It coordinates requests, stores replicas and maintains the ring. */
export const server: Process<Ring, ServerState> = {
  initialDisk: givenDisk,

  start(durable, env, restarted) {
    const self = boot(durable ?? firstDisk(env), env)
    if (durable === null) env.persist(self.disk)
    else if (hasLevel(env.config)) broadcastView(self, env)
    setTimers(env)
    sendNewCopies(self, env)
    const { status, movingTo } = self.disk.view[env.self] as Member
    if (restarted || status === 'joining') beginStartup(self, env)
    if (status === 'joining') beginJoin(self, env)
    else if (status === 'leaving') beginLeave(self, env)
    else if (status === 'normal' && movingTo !== undefined) announce(self, 'move', env)
    return self
  },

  receive(self, from, message, env) {
    if (handledAtStartup(self, from, message, env)) return
    const { evicted } = self
    clearSuspicion(self, from, env)
    hearOfJoiner(self, from)
    if (isShutOut(self, from, message, env)) sendView(self, from, env)
    else handle(self, from, message, env)
    if (self.evicted !== evicted) replanWrites(self, env)
    if (self.earlyRequests !== null && self.suspects.size === 0) endStartup(self, env)
  },

  expire(self, timer, env) {
    if (timer === 'gossip') gossip(self, env)
    else if (timer === 'gossipAnswer') onGossipTimeout(self, env)
    else if (timer === 'handoff') onHandoffTimer(self, env)
    else if (timer === 'antiEntropy') antiEntropy(self, env)
    else if (timer === 'settle') onSettle(self, env)
    else if (timer === 'startup') endStartup(self, env)
    else if (timer === 'repair') onRepairTimeout(self, env)
    else onRequestTimer(self, timer, env)
  },

  act(self, action, env) {
    switch (action.type) {
      case 'leave':
        return beginLeave(self, env)
      case 'remove':
        return remove(self, action.server, env)
      case 'moveToken':
        return moveToken(self, action.token, action.to, env)
      case 'compareWith':
        compareWith(self, action.server, env)
        return
      case 'repair':
        return beginRepair(self, env)
      default:
        return
    }
  },

  refusal,
  dueOnConfigure: (self, place) => (hasCopiesToPlan(self, place) ? 'handoff' : null),
  unreachable: loseParcels,
  copy: copyServer,
}

function handle(self: ServerState, from: ProcessId, message: Ring['message'], env: Env<Ring>): void {
  switch (message.type) {
    case 'Get':
      return coordinateGet(self, message, env)
    case 'Put':
      return coordinatePut(self, from, message, env)
    case 'PutAccepted':
      return onPutAccepted(self, message.request, env)
    case 'ReadReplica':
      return onReadReplica(self, from, message.request, message.key, env)
    case 'ReplicaValue':
      return onReplicaValue(self, from, message.request, message.versions, env)
    case 'WriteReplica':
      return onWriteReplica(self, from, message, env)
    case 'ReplicaStored':
      return onReplicaStored(self, from, message, env)
    case 'HandOff':
      return onHandOff(self, from, message, env)
    case 'HandOffStored':
      return onHandOffStored(self, message.request, env)
    case 'Gossip':
      if (onGossip(self, from, message, env)) replanWrites(self, env)
      return
    case 'StreamRequest':
      if (message.view !== undefined && learnView(self, message.view, env)) replanWrites(self, env)
      return onStreamRequest(self, from, env)
    case 'CheckCopies':
      return onCheckCopies(self, from, message, env)
    case 'CopiesChecked':
      return onCopiesChecked(self, from, message, env)
    case 'Tree':
      return onTree(self, from, message, env)
    case 'Exchange':
      onExchange(self, from, message, env)
      return onCompared(self, message.request, env)
    case 'Find':
      return onFind(self, from, message, env)
    default:
      return
  }
}

/** A removed server still passes on what clients ask. Its own data stays with it, and it takes none. */
const FROM_REMOVED: ReadonlySet<Ring['message']['type']> = new Set(['Gossip', 'Put', 'ReadReplica'])
const TO_REMOVED: typeof FROM_REMOVED = new Set(['Gossip', 'Get', 'Put', 'Find', 'PutAccepted', 'ReplicaValue'])

const isShutOut = ({ disk: { view } }: ServerState, from: ProcessId, { type }: Ring['message'], env: Env<Ring>) =>
  (isRemoved(view, from) && !FROM_REMOVED.has(type)) || (isRemoved(view, env.self) && !TO_REMOVED.has(type))

function boot(disk: Durable, env: Env<Ring>): ServerState {
  return {
    kind: 'server',
    disk,
    life: Math.floor(env.random() * 2176782336).toString(36),
    requests: 0,
    reads: 0,
    writes: 0,
    lastStamp: Number.MIN_SAFE_INTEGER,
    open: new Map(),
    forwarded: new Map(),
    suspects: new Map(),
    stillSilent: [],
    silentRounds: {},
    heartbeats: {},
    joinerSilence: {},
    evicted: [],
    earlyRequests: null,
    latestWrites: [],
    repairing: null,
    parcels: new Map(),
    gossipedTo: null,
    comparedWith: null,
    returns: {},
    moving: null,
    copying: null,
    cleanup: null,
    changed: null,
    dropped: null,
  }
}

/** The initial servers know each other. A server that starts later with an empty disk must join. */
function firstDisk(env: Env<Ring>): Durable {
  const nothing = { shelf: EMPTY_SHELF, hints: {}, standIns: 0 }
  const isAdded = since5.joinsAtFirstInstant(env) && !env.founders('server').includes(env.self)
  if (env.elapsed() > 0 || isAdded || env.config.start) {
    // Use a fresh actor id: this server may have created dots before it lost its disk.
    const actor = `${env.self}@${Math.floor(env.random() * 46656).toString(36)}`
    return { ...nothing, actor, view: { [env.self]: newcomer(actor, env) } }
  }
  const view = ringOf(env.peers('server'), env.config, (i) => rackOf(i, env))
  return { ...nothing, actor: env.self, view }
}

/** Staggers the timers, so that servers do not all send at once. */
function setTimers(env: Env<Ring>): void {
  env.setTimer('gossip', Math.floor(env.random() * env.config.gossipInterval))
  env.setTimer('handoff', env.config.handoffInterval)
  env.setTimer('antiEntropy', Math.floor((0.5 + env.random()) * antiEntropyDelay(env)))
}

function onHandoffTimer(self: ServerState, env: Env<Ring>): void {
  env.setTimer('handoff', env.config.handoffInterval)
  if (isRemoved(self.disk.view, env.self)) return
  handHintsBack(self, env)
  sendNewCopies(self, env)
  checkLeftovers(self, env)
}

function onRequestTimer(self: ServerState, timer: Ring['timer'], env: Env<Ring>): void {
  const request = timer.slice(timer.indexOf(' ') + 1)
  if (timer.startsWith('replica ')) onReplicaTimeout(self, request, env)
  else if (timer.startsWith('forward ')) onForwardTimeout(self, request, env)
  else onRequestTimeout(self, request, env)
}

/** Why the server cannot perform an action, or null. */
function refusal(self: ServerState, action: Ring['action'], place: Place<Ring>): string | null {
  if (action.type === 'lookup' || action.type === 'stabilize' || action.type === 'fixFingers')
    return 'only a Chord node does that'
  const { view } = self.disk
  const id = place.self
  if (action.type === 'repair') return repairRefusal(self, place)
  if (!since4.refusesPointlessActions(place)) return v3.refusal(self, action, id)
  if (place.config.layout !== 'ring' && action.type !== 'compareWith') return 'this layout has no ring'
  if (action.type === 'leave') return leaveRefusal(self, id)
  if (action.type === 'moveToken') return moveRefusal(self, action, place)
  const other = view[action.server]
  if (other === undefined) return `${action.server} is not in the ring`
  if (action.type === 'compareWith') return action.server === id ? 'it is the same server' : null
  if (action.server === id) return 'another server has to take it out'
  return other.status === 'left' ? 'it has left already' : null
}

function repairRefusal({ disk, repairing }: ServerState, place: Place<Ring>): string | null {
  if (place.config.layout !== 'ring') return 'this layout has no ring'
  if (disk.view[place.self]?.status !== 'normal') return 'it is no full member of the ring'
  return repairing === null ? null : 'it is running a repair already'
}

function moveRefusal(
  { disk: { view } }: ServerState,
  { token, to }: { token: number; to: number },
  place: Place<Ring>,
): string | null {
  const own = view[place.self]
  if (own === undefined || !afterMove(own).tokens.includes(token)) return `${place.self} has no token at ${token}`
  if (!since5.streamsOnMove(place)) return null
  if (own.status === 'leaving' || own.status === 'left') return 'it has given up its place'
  const there = Object.entries(view).find(
    ([, member]) => member.status !== 'left' && afterMove(member).tokens.includes(to),
  )
  return there === undefined || to === token ? null : `${there[0]} is at that position already`
}
