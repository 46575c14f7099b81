import type { ClientFields, Micros, OpenRequest, ProcessFields, ProcessId, Status } from '../../../kit/index.ts'
import type { Layout, Level } from '../protocol/config.ts'
import type { Operation } from '../protocol/operations.ts'
import type { Dropped, Receipt, RingChange, Search } from '../protocol/state.ts'
import type { Versions, VersionVector, KnownWrite } from '../protocol/store/versions.ts'
import type { MemberStatus } from '../protocol/store/view.ts'
import type { Quota, Use } from '../protocol/levels.ts'

/** The view data, bounded by the number of servers and the key window. */
export interface RingLabView {
  layout: Layout
  /** The number of positions on the ring. */
  size: number
  /** The same, if the run starts from a given state. */
  givenSize: number | undefined
  n: number
  r: number
  w: number
  /** The effective R and W, given the layout and enabled mistakes. */
  needs: { r: number; w: number }
  levels: Record<Use, Level | ''>
  /** With a level and copies at several sites: each site's servers, and what a request that begins there needs. */
  sites: readonly ({ servers: readonly ProcessId[] } & Record<Use, readonly Quota[]>)[] | null
  lastWrite: boolean
  /** The run's lab version, which determines tie-breaking under last write wins. */
  labVersion: number
  sloppy: boolean
  servers: readonly ServerView[]
  /** Token ownership in the most common ring view; null if placement does not use tokens. */
  circle: CircleView | null
  /** Ownership once the joins, leaves and moves that any server knows of are complete. */
  coming: CircleView | null
  /** The latest join, departure or move of a token, until a client asks something. */
  change: ChangeView | null
  /** The servers that were taken out of the ring without handing their keys over. */
  removed: readonly ProcessId[]
  /** The owners of the 36 letters and digits in the `ranges` layout; otherwise null. */
  ranges: readonly number[] | null
  /** Whether all servers that are up know the same ring. */
  agreed: boolean
  keys: readonly KeyView[]
  /** The keys of the clients' latest requests that no server stores. */
  unstored: readonly KeyView[]
  /** The keys whose every copy was wiped, or is on a removed server. */
  lost: readonly KeyView[]
  /** How many keys there are; `keys` shows a window of them. */
  keyCount: number
  firstKey: number
  /** The number of keys whose running owners disagree. */
  disputed: number
  /** The number of keys stored only on non-owners. */
  stranded: number
  /** Some of the requests in progress; those that have reached a coordinator come first. */
  requests: readonly RequestView[]
  route: RequestRoute | null
  /** The same, kept after later commands. */
  lastRoute: RequestRoute | null
  /** The latest ones since the last command or request. */
  repairs: readonly Repair[]
  activity: Activity
  /** The keys that the shop's workload draws from; empty for other workloads. */
  customers: readonly string[]
  /** On a ring, the first owner of each of them, stored or not. */
  customerOwners: readonly (ProcessId | undefined)[]
  /** The reads and writes that clients have sent, for each of the 36 first letters and digits. */
  sent: readonly { reads: number; writes: number }[]
  /** The requests that ended last, oldest first. */
  recent: readonly EndedRequest[]
  unconfirmed: readonly UnconfirmedWrite[]
  /** The latest request, if it is a search by value. */
  search: Search | null
  /** The key with the newest version; null without keys, or after a batch of writes. */
  latest: string | null
  clients: readonly ClientView[]
  /** The trees of the two servers that the window asks for, or of a cluster of two. */
  trees: TreesView | null
  /** The tokens of the server selected in the window, ascending. */
  tokens: readonly number[]
}
/** The latest action that decides what the picture is about. */
export interface Activity {
  /** One request, the ring's shape, or all keys, as after a crash. */
  about: 'request' | 'ring' | 'keys'
  at: Micros
  /** When the latest join, leave or move began, and when one last ended. */
  changedAt: Micros
  settledAt: Micros
  firstAskedAt: Micros | null
  /** When N was set, if that came after the latest join, leave or move. */
  copiesSetAt: Micros | null
  /** When a workload last started or stopped. */
  workloadSetAt: Micros
}
/** A write for which its client has no confirmation. Servers may store it all the same. */
export interface UnconfirmedWrite {
  key: string
  /** Null for a deletion. */
  value: string | null
  /** Whether the client still waits. */
  isOpen: boolean
}
export interface EndedRequest {
  /** Null for a search by value. */
  key: string | null
  isWrite: boolean
  /** The servers that answered the read or store the write; none if it failed. */
  servers: readonly ProcessId[]
  /** If it failed: the only server that could have served it. */
  missed: ProcessId | null
}
export interface ClientView extends ClientFields<Operation> {
  asking: (OpenRequest<Operation> & { at: Micros }) | null
  receipt: Receipt | null
  written: Receipt | null
  /** The vector that it will send with its next write of the key that it used last. */
  seen: VersionVector | null
}
export interface ChangeView extends Pick<RingChange, 'type' | 'server'> {
  /** It and the changes that it overlaps, oldest first. The fields below cover them all. */
  parts: readonly Pick<RingChange, 'type' | 'server'>[]
  /** Whether the server was removed, so that the others restore its copies. */
  isRemoval: boolean
  /** The members before and after it, in the order of their remainders. */
  before: readonly ProcessId[]
  after: readonly ProcessId[]
  /** Token ownership before it; null if placement does not use tokens. */
  circle: CircleView | null
  /** The copies of `keys` that get a new server. */
  transfers: readonly Transfer[]
  /** The number of copies that `keys` then need. Lost keys are in no count. */
  total: number
  /** The transfers under modulo placement. Null for a token's move and for a repair. */
  byModulo: readonly Transfer[] | null
}
export interface Transfer {
  key: string
  /** The owner that gives its copy up. There is none while the servers are fewer than N, or after a removal. */
  from: ProcessId | undefined
  to: ProcessId
}
/** Keys that a hint or anti-entropy has brought to a server, or that a read has sent to it. */
export interface Repair {
  from: ProcessId
  to: ProcessId
  keys: readonly string[]
  by: 'hint' | 'anti-entropy' | 'read'
}
export interface RequestView {
  type: 'read' | 'write'
  key: KeyView
  client: ProcessId
  /** Null while the request or its answer travels between client and coordinator. */
  coordinator: ProcessId | null
  /** The replicas whose answers have reached the coordinator. */
  answered: readonly ProcessId[]
  /** Whether the client's answer has been sent. */
  replied: boolean
}
export interface ServerView extends ProcessFields {
  member: MemberStatus | null
  rack: string | null
  /** Its first token, also after it has left. */
  token: number | undefined
  /** The number of keys it stores, read from disk while it is down. */
  keys: number
  hints: readonly { for: ProcessId; keys: readonly string[] }[]
  suspects: readonly { server: ProcessId; until: Micros }[]
  coordinating: number
  /** Whether it is running an operator's repair. */
  isRepairing: boolean
  dropped: Dropped | null
  /** The reads and writes that its store has served since it started. */
  reads: number
  writes: number
  /** How far its clock was set ahead. */
  clockOffset: Micros
  /** How far its clock is ahead, with what it has gained by running fast. */
  clockError: Micros
  moving: { type: RingChange['type']; waitsFor: readonly ProcessId[]; keys: number; passesHints: boolean } | null
  /** The further owners that it still has to send copies to, after N was raised. */
  copiesTo: readonly ProcessId[]
  /** Whether its ring view differs from the most common one. */
  differs: boolean
  /** A digest of its ring view. */
  ring: number
  /** The root of the Merkle tree over all that it holds. */
  root: number
  /** Its share of the circle as first owner, from 0 to 1; null where the layout has no circle. */
  share: number | null
  /** The number of visible keys for which it is the first owner. */
  first: number
  /** For a read replica: the number of the leader's keys that are missing or different here. */
  behind: number | null
}
/** Token ownership in typed arrays, because each frame can carry 25,000 tokens for 100 servers. */
export interface CircleView {
  /**
   * Token positions on the 2^32 circle, ascending. A position belongs to the first token at or after it, wrapping
   * around.
   */
  at: Uint32Array
  /** Each token's owner, as an index into the view's servers. */
  owner: Uint16Array
  /** Equal for equal circles. */
  digest: number
}
export interface KeyView {
  /** While the servers know different rings: its owners after every change that a running server knows of. */
  nextOwners?: readonly ProcessId[]
  key: string
  /** Its position on the 2^32 circle. */
  place: number
  owners: readonly ProcessId[]
  coming: readonly ProcessId[] | null
  /** `isSaving`: the copy or hint is not on its server's disk yet, so a crash would take it back. */
  copies: readonly { server: ProcessId; versions: Versions; hintFor: ProcessId | null; isSaving?: true }[]
  /** With version vectors: the writes behind its values, oldest first. */
  writes?: readonly KnownWrite[]
  /** Whether all owners that are up hold the same. */
  agreed: boolean
}
/** Two servers' Merkle trees over the keys that both should hold, as anti-entropy would compare them now. */
export interface TreesView {
  a: ProcessId
  b: ProcessId
  /** For each level from the root down, for each node, whether the two hashes differ. */
  differ: readonly (readonly boolean[])[]
  /** Each tree, level by level from the root down. */
  nodes: Record<'a' | 'b', readonly (readonly TreeNode[])[]>
  /** Either server's keys in the differing leaves. */
  keys: readonly string[]
  /** How many of the jointly owned keys each server holds. */
  shared: { a: number; b: number }
  /** The tree comparisons in flight between the two. */
  underWay: readonly { from: ProcessId; depth: number; nodes: readonly number[]; hasKeys: boolean }[]
}
export interface TreeNode {
  hash: number
  /** The keys in a leaf; none above the leaves. */
  keys: readonly string[]
}
/** A message that carried a request onwards. */
export interface Leg {
  from: ProcessId
  to: ProcessId
  /** The coordinator's id for the request, on the way to a replica. */
  request: string | null
  /** The replica's answer, once the coordinator has it. */
  answer: string | null
  /** Whether that answer came too late to count. */
  isLate: boolean
  blocker: 'cut' | 'down' | null
}

/** The way of the latest request. It lasts until the first command after its end. */
export interface RequestRoute {
  /** Null for requests that began together. */
  operation: string | null
  at: Micros
  key: string
  isRead: boolean
  /** Whether the coordinator has replied. */
  isDecided: boolean
  isRefused?: boolean
  isDone: boolean
  legs: readonly Leg[]
  /** The messages that did not arrive and, once it is done, the silent servers that were stopped. */
  omissions: readonly Omission[]
  /** Null until a server coordinates it. */
  tally: Tally | null
  /** What its coordinator waits for, and the servers that it had heard from by its reply. */
  quotas: readonly Quota[]
  heard: readonly ProcessId[]
}

export interface Omission {
  from: ProcessId
  to: ProcessId
  why: 'loss' | 'cut' | 'dropped' | Exclude<Status, 'up'>
}

/** What a coordinator has counted, by its own ring and settings. */
export interface Tally {
  hasLevel: boolean
  quotas: readonly (Quota & { got: number })[]
  coordinator: ProcessId
  owners: readonly ProcessId[]
  coming: readonly ProcessId[] | null
  got: number
  need: number
}
