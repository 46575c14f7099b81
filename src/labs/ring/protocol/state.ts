import type { Micros, OpenRequest, OperationId, ProcessId } from '../../../kit/index.ts'
import type { Get, Heartbeats, Put, RequestId, Transfer } from './messages.ts'
import type { Operation, Outcome } from './operations.ts'
import type { Item, Shelf } from './store/shelf.ts'
import type { Dot, Version, Versions, VersionVector } from './store/versions.ts'
import type { RingView } from './store/view.ts'
import type { Quota } from './levels.ts'

/** A server's state on disk. Immutable. */
export interface Durable {
  /** Its actor id in version vectors: its name, or a fresh id after losing its disk. */
  readonly actor: string
  readonly view: RingView
  readonly shelf: Shelf
  /** Hints for unreachable servers, by server. */
  readonly hints: Readonly<Record<ProcessId, Shelf>>
  /** The number of writes it coordinated as a stand-in. Each used its own actor id. */
  readonly standIns: number
  /** With `streamCopies`: the N for which it has sent all copies. */
  readonly copies?: number
  /** A key for each time that it dropped a copy which counted its own writes. See `actorFor`. */
  readonly forgotten?: readonly string[]
}

export interface ServerState {
  kind: 'server'
  /** The durable state, including unsynced changes. Replaced as a whole. */
  disk: Durable
  /** A random boot id, so that replies from before a restart do not match new requests. */
  life: string
  requests: number
  /** The reads and writes that its own store has served since it started. */
  reads: number
  writes: number
  /** The last timestamp it assigned as a coordinator. */
  lastStamp: number
  open: Map<RequestId, Request>
  /** Forwarded writes that no owner has accepted yet. */
  forwarded: Map<RequestId, Forwarded>
  /** The time until which each server is considered unreachable. */
  suspects: Map<ProcessId, Micros>
  /** The suspects that it has suspected more than once without hearing from them, for the story. */
  stillSilent: readonly ProcessId[]
  /** With `downAfter`: its gossip rounds since it last heard from each server. */
  silentRounds: Readonly<Record<ProcessId, number>>
  heartbeats: Heartbeats
  /** With `downAfter`: its gossip rounds since it last heard of each joiner, also through others. */
  joinerSilence: Readonly<Record<ProcessId, number>>
  /** The silent joiners that its writes leave out. */
  evicted: readonly ProcessId[]
  /** With `downAfter`, while it starts: the clients' requests that wait until it knows who is up. */
  earlyRequests: readonly (Get | Put)[] | null
  /** With `downAfter`: the latest writes that clients have sent to it. */
  latestWrites: readonly OperationId[]
  repairing: Repairing | null
  /** Parcels sent but not yet acknowledged. */
  parcels: Map<RequestId, Parcel>
  /** The server that was gossiped to and has not answered. */
  gossipedTo: ProcessId | null
  /** The last anti-entropy partner. Partners are taken in ring order. */
  comparedWith: ProcessId | null
  /** With `repairDelay`: when each server that it had suspected was heard again. */
  returns: Readonly<Record<ProcessId, Micros>>
  moving: Moving | null
  copying: Copying | null
  cleanup: Cleanup | null
  /** The latest change that it made to the ring, for the picture. */
  changed: RingChange | null
  /** The latest version that it dropped for a later timestamp, for the picture. */
  dropped: Dropped | null
}

/** An operator's repair: the comparison that is under way, and the servers to compare with, beginning with its partner. */
export interface Repairing {
  readonly request: RequestId
  readonly partners: readonly ProcessId[]
}

export interface Forwarded {
  readonly message: Put
  /** The owners that it was sent to, in order. */
  readonly tried: readonly ProcessId[]
}

export interface Dropped {
  readonly key: string
  readonly lost: Version
  readonly by: Version
}

export interface RingChange {
  readonly type: 'join' | 'leave' | 'move'
  readonly server: ProcessId
  readonly at: Micros
  /** N and the number of servers at that time. */
  readonly n: number
  readonly servers: number
  /** Its tokens before a move. */
  readonly tokens?: readonly number[]
}

/** A request that this server coordinates. */
export type Request = GetRequest | PutRequest

interface RequestBase {
  readonly operation: string
  readonly client: ProcessId
  readonly key: string
  readonly place: number
  /** The replicas contacted, in order. */
  asked: Asked[]
  /** The number of entries in `asked` whose timeout has passed. */
  judged: number
  /** With a level: what it asked for when the request began. */
  readonly quotas: readonly Quota[] | null
  replied: boolean
}

/** A contacted server, and the owner it stands in for, if any. */
export interface Asked {
  readonly server: ProcessId
  readonly inSteadOf: ProcessId | null
}

export interface GetRequest extends RequestBase {
  readonly type: 'get'
  readonly owners: readonly ProcessId[]
  answers: Map<ProcessId, Versions>
  /** With a level: the repair that the reply waits for. Replaced as a whole. */
  repair: ReadRepair | null
}

export interface ReadRepair {
  /** What the read will return, and the replicas whose answers gave it. */
  readonly versions: Versions
  readonly from: readonly ProcessId[]
  readonly sentTo: readonly ProcessId[]
  /** The replicas that answered with these versions, or have confirmed the repair. */
  readonly holders: readonly ProcessId[]
}

export interface PutRequest extends RequestBase {
  readonly type: 'put'
  readonly versions: Versions
  readonly dot: Dot
  readonly erase: boolean
  /** From the coordinator's current ring view. `owners` and `coming` are updated when it changes. */
  owners: readonly ProcessId[]
  /** The future owners during a join or leave; otherwise null. */
  coming: readonly ProcessId[] | null
  acks: Asked[]
}

export interface Parcel {
  readonly to: ProcessId
  readonly items: readonly Item[]
  /** The items still to send to that server. */
  readonly rest: readonly Item[]
  readonly errand: ParcelPurpose
  readonly sentAt: Micros
}

/** The purpose of a parcel: hinted handoff, or streaming to a new owner. */
export type ParcelPurpose =
  /** A leaving server sends a parcel of hints to several members in turn. `keepers` are those still to come. */
  | { readonly why: 'hint'; readonly hintFor: ProcessId; readonly keepers?: readonly ProcessId[] }
  | { readonly why: Transfer }

/** The further owners that have yet to confirm their copies, for this N and this digest of the ring. */
export interface Copying {
  readonly n: number
  readonly ring: number
  readonly waitsFor: readonly ProcessId[]
}

/** Its latest question to the owners of the copies that it wants to drop. */
export interface Cleanup {
  readonly request: RequestId
  readonly sentAt: Micros
  readonly leftovers: readonly Leftover[]
}

export interface Leftover {
  readonly item: Item
  readonly owners: readonly ProcessId[]
  readonly confirmed: readonly ProcessId[]
}

/** A join, a leave or a move of a token that is under way. */
export interface Moving {
  readonly type: 'join' | 'leave' | 'move'
  /** Whether it sends its own keys on. A move first fetches keys, as a join does, and then sends, as a leave does. */
  sends: boolean
  /** The servers whose data (join) or acknowledgements (leave) are missing. */
  waitsFor: ProcessId[]
  /** Whether the announcement has had time to spread. */
  settled: boolean
  /** When a joining server first asked for its keys, or last received some. */
  fetchedAt: Micros
  /** A leaving server has handed over its keys, and now passes its hints on. */
  passesHints: boolean
  /** The number of keys that a joining server has received. */
  keys: number
  /** The keys that a leaving server held after its announcement spread. Later writes reach its successors directly. */
  leaves: ReadonlySet<string>
  /** The keys that each successor has acknowledged. */
  kept: Map<ProcessId, ReadonlySet<string>>
}

export interface ClientState {
  kind: 'client'
  open: Map<OperationId, OpenRequest<Operation>>
  /** The last completed operation, for narration. */
  last: { readonly operation: OperationId; readonly key: string } | null
  /** The causal context for its next write of each key. */
  seen: Map<string, VersionVector>
  /** The offset from its home server. Increases when a server does not answer. */
  shift: number
  /** How many reads it has sent to the servers in turn. */
  turn: number
  /** How often it has asked each server. */
  asked: Map<ProcessId, number>
  /** When it sent its latest request, by its stopwatch. */
  sentAt: Micros
  /** Its searches by value. A finished one stays until the next request. Replaced as a whole. */
  searches: readonly Search[]
  /** Its latest answer, and its latest acknowledged write, for the picture. */
  receipt: Receipt | null
  written: Receipt | null
  /** Its latest write with an unknown outcome, until it has a write of that key acknowledged. */
  unconfirmed: Receipt | null
  /** How many reads and writes it has sent, by type and the key's first letter: `get a`. */
  sent: Map<string, number>
}

export interface Receipt {
  readonly operation: OperationId
  readonly what: Operation
  readonly outcome: Outcome
  /** False if the client gave up waiting. */
  readonly isReply: boolean
  readonly at: Micros
}

export interface Search {
  readonly id: OperationId
  readonly value: string
  readonly asked: readonly ProcessId[]
  /** The keys that each server has found. */
  readonly answers: Readonly<Record<ProcessId, readonly string[]>>
}

export function copyServer(self: ServerState): ServerState {
  return {
    kind: 'server',
    disk: self.disk,
    life: self.life,
    requests: self.requests,
    reads: self.reads,
    writes: self.writes,
    lastStamp: self.lastStamp,
    open: new Map(Array.from(self.open, ([id, request]) => [id, copyRequest(request)])),
    forwarded: new Map(self.forwarded),
    suspects: new Map(self.suspects),
    stillSilent: self.stillSilent,
    silentRounds: self.silentRounds,
    heartbeats: self.heartbeats,
    joinerSilence: self.joinerSilence,
    evicted: self.evicted,
    earlyRequests: self.earlyRequests,
    latestWrites: self.latestWrites,
    repairing: self.repairing,
    parcels: new Map(self.parcels),
    gossipedTo: self.gossipedTo,
    comparedWith: self.comparedWith,
    moving: self.moving === null ? null : copyMoving(self.moving),
    returns: self.returns,
    copying: self.copying,
    cleanup: self.cleanup,
    changed: self.changed,
    dropped: self.dropped,
  }
}

const copyMoving = (moving: Moving): Moving => ({
  ...moving,
  waitsFor: moving.waitsFor.slice(),
  kept: new Map(moving.kept),
})

function copyRequest(request: Request): Request {
  const asked = request.asked.slice()
  if (request.type === 'get') return { ...request, asked, answers: new Map(request.answers) }
  return { ...request, asked, acks: request.acks.slice() }
}
