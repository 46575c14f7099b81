import { mix, mixString, mixValue, type ProcessId, type Versioned } from '../../../../kit/index.ts'
import { racksFirst } from '../../legacy/v3-placement.ts'
import { since4 } from '../../legacy/versions.ts'
import { hashFunctions } from '../hash/functions.ts'
import { type HashName, position } from '../hash/hash-function.ts'
import { Points } from '../partition/points.ts'
import { preferenceList } from '../partition/preference.ts'
import { givenRing, givenTokens } from './positions.ts'

/**
 * A server's view of the ring: members and their tokens. Immutable. It spreads by gossip, so servers may disagree for a
 * while.
 */
export type RingView = Readonly<Record<ProcessId, Member>>

export interface Member {
  /** Its places on the circle of 2^32. */
  readonly tokens: readonly number[]
  /** Its tokens after the move that is under way, if any. */
  readonly movingTo?: readonly number[]
  readonly status: MemberStatus
  readonly rack: string | null
  /** Increases with every change. When two entries for a server differ, the higher version wins. */
  readonly version: number
  /** Another server has taken it out of the ring. */
  readonly removed?: boolean
  /** Identifies the disk with which it joined. The first servers have none. */
  readonly host?: string
  /** Increases when a new host takes over the name. Counts before the version. */
  readonly generation?: number
}

export const isRemoved = (view: RingView, id: ProcessId): boolean => view[id]?.removed === true

/** Whether the view has a server that has joined and not left. */
export const knowsMember = (view: RingView): boolean =>
  Object.values(view).some(({ status }) => status !== 'joining' && status !== 'left')

/** Whether a member's keys have changed owners without being streamed: it was removed, or came back with a new disk. */
export const hasLostMember = (view: RingView): boolean =>
  Object.values(view).some(({ removed, generation = 0 }) => removed === true || generation > 0)

/** While ranges stream, writes go to both current and future owners, and reads go to the current ones. */
export type MemberStatus = 'joining' | 'normal' | 'leaving' | 'left'

/** The newer of two entries for each server. */
export function mergeViews(a: RingView, b: RingView, at: Versioned): RingView {
  let merged: Record<ProcessId, Member> | null = null
  for (const id in b) {
    const theirs = b[id] as Member
    const ours = a[id]
    if (ours !== undefined && !isNewer(theirs, ours, at)) continue
    merged ??= { ...a }
    merged[id] = theirs
  }
  return merged ?? a
}

/** A removal is final, even if the server has raised its version meanwhile. Two changes at once can tie. */
export function isNewer(theirs: Member, ours: Member, at: Versioned): boolean {
  const lead = (theirs.generation ?? 0) - (ours.generation ?? 0)
  if (lead !== 0) return lead > 0
  if (theirs.removed !== ours.removed) return theirs.removed === true
  if (theirs.version !== ours.version) return theirs.version > ours.version
  return since4.prefersLaterStatus(at) && STAGES.indexOf(theirs.status) > STAGES.indexOf(ours.status)
}

const STAGES: readonly MemberStatus[] = ['joining', 'normal', 'leaving', 'left']

/** A digest for comparing ring views. Cached, because views are immutable. */
export function viewDigest(view: RingView): number {
  const known = digests.get(view)
  if (known !== undefined) return known
  let sum = 0
  for (const id in view) {
    const { version, status } = view[id] as Member
    sum = (sum + mixString(mix(mixString(1, id), version), status)) | 0
  }
  const digest = mix(sum, 0)
  digests.set(view, digest)
  return digest
}

/** Memoizes a pure function, so it cannot affect a run. */
const digests = new WeakMap<RingView, number>()

interface TokenRules {
  tokens: number
  hash: HashName
  placementSeed?: number
  start?: string
}

/** A server's first tokens: the given ones, or hashes of its name and each token's index. */
export function tokensFor(id: ProcessId, rules: TokenRules): number[] {
  const by = hashFunctions[rules.hash]
  const start = givenRing(rules)
  const name = rules.placementSeed ? `${rules.placementSeed}/${id}` : id
  const hashed = Array.from({ length: rules.tokens }, (_, i) => position(by, `${name}-${i}`)).toSorted((a, b) => a - b)
  return start === null ? hashed : givenTokens(start, id, hashed)
}

/** The ring of these servers with default tokens. The last result is cached. */
export function ringOf(
  servers: readonly ProcessId[],
  rules: TokenRules,
  rack: (index: number) => string | null = () => null,
): RingView {
  const racks = servers.map((_, i) => rack(i))
  const key = `${rules.hash} ${rules.tokens} ${rules.placementSeed} ${rules.start} ${servers.join(' ')} ${racks.join()}`
  if (lastRing.key !== key) {
    const members = servers.map((id, i): [ProcessId, Member] => [
      id,
      { tokens: tokensFor(id, rules), status: 'normal', rack: racks[i] ?? null, version: 1 },
    ])
    lastRing.key = key
    lastRing.view = Object.fromEntries(members)
  }
  return lastRing.view
}

const lastRing: { key: string; view: RingView } = { key: '', view: {} }

/** A ring to look keys up in. */
export interface Circle {
  readonly points: Points
  readonly servers: readonly { readonly name: ProcessId; readonly rack?: string }[]
  /** The preference lists that `clockwise` has found so far. */
  readonly lists: Map<number, readonly ProcessId[]>
}

const MAX_LISTS = 1024

/** The first `n` distinct servers clockwise from a place, by this circle. */
export function clockwise(
  { points, servers, lists }: Circle,
  place: number,
  n: number,
  at: Versioned,
): readonly ProcessId[] {
  if (points.length === 0) return []
  const from = points.find(place)
  const inOrder = since4.keepsRingOrder(at)
  const key = (n * points.length + from) * 2 + Number(inOrder)
  const list =
    lists.get(key) ??
    (inOrder ? preferenceList : racksFirst)(points, servers, from, n).map(
      (i) => (servers[i] as { name: ProcessId }).name,
    )
  if (lists.size < MAX_LISTS) lists.set(key, list)
  return list
}

/** The current circle, used for reads. */
export const presentCircle = (view: RingView): Circle => circle(view, 'present')
/** The circle after all pending joins, leaves and moves. */
export const comingCircle = (view: RingView): Circle => circle(view, 'coming')

/** Whether any server is joining, leaving or moving a token. */
export function isChanging(view: RingView): boolean {
  for (const id in view) {
    const { status, movingTo } = view[id] as Member
    if (status === 'joining' || status === 'leaving' || (status === 'normal' && movingTo !== undefined)) return true
  }
  return false
}

/** The member as it will be once its token has moved. */
export function afterMove(member: Member): Member {
  if (member.movingTo === undefined) return member
  const { movingTo, ...rest } = member
  return { ...rest, tokens: movingTo }
}

const COUNTED: Record<'present' | 'coming', readonly MemberStatus[]> = {
  present: ['normal', 'leaving'],
  coming: ['normal', 'joining'],
}

/** Circles are expensive to build and shared by many servers, so a few are cached. The cache cannot affect a run. */
function circle(view: RingView, when: 'present' | 'coming'): Circle {
  const known = byView[when].get(view)
  if (known !== undefined) return known
  const members = Object.entries(view)
    .filter(([, { status }]) => COUNTED[when].includes(status))
    .map(([id, member]): Entry => [id, when === 'coming' ? afterMove(member) : member])
  members.sort(([a], [b]) => (a < b ? -1 : 1))
  const key = mixValue(0, members)
  let found = byContent.get(key)?.find((other) => sameMembers(other.members, members))?.circle
  if (found === undefined) {
    found = build(members)
    if (byContent.size > 64) byContent.clear()
    byContent.set(key, [...(byContent.get(key) ?? []), { members, circle: found }])
  }
  byView[when].set(view, found)
  return found
}

type Entry = readonly [ProcessId, Member]

function build(members: readonly Entry[]): Circle {
  const at = Uint32Array.from(members.flatMap(([, { tokens }]) => tokens))
  const owner = Uint16Array.from(members.flatMap(([, { tokens }], i) => tokens.map(() => i)))
  const servers = members.map(([name, { rack }]) => (rack === null ? { name } : { name, rack }))
  return { points: new Points(at, owner), servers, lists: new Map() }
}

const sameMembers = (a: readonly Entry[], b: readonly Entry[]): boolean =>
  a.length === b.length && a.every(([id, m], i) => id === b[i]?.[0] && sameMember(m, b[i][1]))

const sameMember = (a: Member, b: Member): boolean =>
  a === b || (a.rack === b.rack && a.tokens.length === b.tokens.length && a.tokens.every((t, i) => t === b.tokens[i]))

const byView = { present: new WeakMap<RingView, Circle>(), coming: new WeakMap<RingView, Circle>() }
const byContent = new Map<number, { members: readonly Entry[]; circle: Circle }[]>()
