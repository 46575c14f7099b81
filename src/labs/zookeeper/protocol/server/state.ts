import type { Log, Micros, ProcessId, WriteId } from '../../../../kit/index.ts'
import { type Connected, copyConnections } from '../connection-state.ts'
import type { Identity } from '../data/acl.ts'
import type { Watch } from '../data/requests.ts'
import type { Database, Origin, Txn } from '../data/tree.ts'
import type { Zxid } from '../data/zxid.ts'
import type { Connect, Notification, SyncPacket, ToClient, ToLeader, Vote } from '../messages.ts'

export interface Disk {
  readonly kind: 'server'
  /** The highest epoch that this server has promised to follow. */
  acceptedEpoch: number
  /** The epoch of the last leader whose history it has. */
  currentEpoch: number
  snapshot: Database
  /** The transactions after the snapshot. */
  log: Log<Txn>
}

export interface ServerState extends Disk, Connected {
  db: Database
  /** The position in `log` of the first transaction that is not applied. */
  applied: number
  /** The last applied transactions, from which a leader synchronises its learners. */
  committed: Log<Txn>
  lastWrite: WriteId
  lastSynced: WriteId
  jobs: readonly { readonly write: WriteId; readonly job: Job }[]
  round: number
  vote: Vote
  /** Its vote for itself in the last election, or null if it joined an existing leader. Only the picture uses it. */
  firstVote: Vote | null
  /** The servers to which it has an open connection for votes. */
  votePeers: readonly ProcessId[]
  role: Looking | Learner | Leader
  /** Set when the role must end. The server then starts an election. */
  quit: QuitReason | null
  clients: Map<ProcessId, ClientConnection>
  /** Watch events that the mistake `notifyLate` holds back. */
  late: readonly { readonly client: ProcessId; readonly packet: ToClient }[]
}

/** Work that waits for the disk. */
export type Job = Readonly<{ type: 'send'; packet: ToLeader } | { type: 'ownAck'; zxid: Zxid } | { type: 'save' }>

export type QuitReason = 'started' | 'closed' | 'silence' | 'noQuorum' | 'oldEpoch' | 'counter'

export interface Looking {
  readonly type: 'looking'
  /** The votes of this round, and the answers of servers that already have a leader. */
  votes: ReadonlyMap<ProcessId, Notification>
  settled: ReadonlyMap<ProcessId, Notification>
  resendAfter: Micros
  finalizing: boolean
}

/** A follower or an observer. */
export interface Learner {
  readonly type: 'learner'
  readonly leader: ProcessId
  phase: 'discovery' | 'synchronization' | 'broadcast'
  attempts: number
  /** Takes effect when `NEWLEADER` arrives. */
  staged: SyncPacket | null
  syncedBy: SyncPacket['type'] | null
  /** The sessions heard from since the last ping. */
  touched: readonly number[]
}

export interface Leader {
  readonly type: 'leader'
  phase: 'discovery' | 'synchronization' | 'broadcast'
  /** 0 until a quorum has connected. */
  epoch: number
  learners: Map<ProcessId, LearnerHandler>
  /** The database after all outstanding proposals. */
  future: Database
  outstanding: readonly Proposal[]
  halfTicks: number
  leases: Map<number, Lease>
}

export interface LearnerHandler {
  readonly step: 'connected' | 'toldEpoch' | 'ackedEpoch' | 'syncing' | 'synced' | 'serving'
  readonly acceptedEpoch: number
  readonly summary: Extract<ToLeader, { type: 'ACKEPOCH' }> | null
  /** The last tick at which it still counts, unless it is heard again. */
  readonly deadline: number
}

export interface Proposal {
  readonly txn: Txn
  readonly acks: readonly ProcessId[]
  /** The `sync` requests that wait for this proposal. */
  readonly syncs: readonly { readonly from: ProcessId; readonly origin: Origin }[]
}

export interface Lease {
  readonly heardAt: Micros
  readonly expiresAt: Micros
  /** The server that the client last connected to. */
  readonly owner: ProcessId | null
}

export interface ClientConnection {
  session: number
  who: Identity
  watches: readonly Watch[]
  /** Set until the session is confirmed. */
  hello: Connect | null
  /** The request that waits for the leader, or 0. */
  call: number
}

export type ServerTimer =
  'resendVote' | 'finalize' | 'connect' | 'leaderSilent' | 'initLimit' | 'tick' | 'expiry' | 'reap' | 'notify'

export type ServerNote = Readonly<
  | { type: 'looking'; reason: QuitReason; leader: ProcessId }
  | { type: 'elected'; vote: Vote; voters: readonly ProcessId[] }
  | { type: 'leading'; epoch: number; zxid: Zxid; digest: number; followers: readonly ProcessId[] }
  | { type: 'following'; leader: ProcessId; by: SyncPacket['type'] }
  | { type: 'truncated'; to: Zxid; dropped: number }
  | { type: 'turnedAway'; learner: ProcessId }
  | { type: 'committed'; txn: Txn; digest: number; acks: readonly ProcessId[] }
  | { type: 'sessionExpired'; client: ProcessId; silentFor: Micros; timeout: Micros; paths: readonly string[] }
  | { type: 'reaped'; path: string; mode: string }
  | { type: 'refusedClient'; client: ProcessId; seen: Zxid; own: Zxid }
  | { type: 'packetTooLarge'; client: ProcessId; bytes: number }
>

export const isServing = ({ role }: ServerState): boolean => role.type !== 'looking' && role.phase === 'broadcast'

export const lastZxid = ({ db, log }: ServerState): Zxid => Math.max(db.zxid, log.last()?.zxid ?? 0)

export function copyServer(self: ServerState): ServerState {
  const { role } = self
  return {
    ...self,
    log: self.log.copy(),
    committed: self.committed.copy(),
    connections: copyConnections(self.connections),
    clients: new Map([...self.clients].map(([id, client]) => [id, { ...client }])),
    role:
      role.type === 'leader'
        ? { ...role, learners: new Map(role.learners), leases: new Map(role.leases) }
        : { ...role },
  }
}
