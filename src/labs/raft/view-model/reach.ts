import { type Micros, type ProcessId, sample, type WorldView } from '../../../kit/index.ts'
import { isVoter } from '../protocol/membership/config-entry.ts'
import type { Timer } from '../types.ts'
import type { EntryView, RaftView, ServerView } from './view-types.ts'

export const isCut = ({ cuts }: Pick<WorldView, 'cuts'>, from: ProcessId, to: ProcessId): boolean =>
  cuts.some((link) => link.from === from && link.to === to)

/** The server that a client stands beside. */
export const homeOf = ({ processes }: WorldView, client: ProcessId): ProcessId =>
  processes.find(({ id }) => id === client)?.beside ?? ''

export const dueAt = ({ processes }: WorldView, id: ProcessId, name: Timer): Micros | undefined =>
  processes.find((one) => one.id === id)?.timers.find(({ timer }) => timer === name)?.dueAt

/** The running servers that are connected to this one both ways, itself included. */
export const reachedBy = (id: ProcessId, servers: readonly ServerView[], world: WorldView): ProcessId[] =>
  servers.flatMap(({ id: other, status }) =>
    status === 'up' && !isCut(world, id, other) && !isCut(world, other, id) ? other : [],
  )

/** Whether it reaches a majority of its voters. */
export function hasMajority(
  { id, configuration }: ServerView,
  servers: readonly ServerView[],
  world: WorldView,
  also: readonly ProcessId[] = [],
): boolean {
  const reached = [...reachedBy(id, servers, world), ...also]
  const sets = [configuration?.voters ?? [], configuration?.outgoing ?? []]
  // A newcomer knows no voters yet.
  if (configuration?.voters.length === 0) return false
  return sets.every((set) => set.length === 0 || set.filter((one) => reached.includes(one)).length > set.length / 2)
}

/** The value of a key in a server's own copy. */
export const valueAt = (server: ServerView | undefined, key: string): string | undefined =>
  server?.store.find(([name]) => name === key)?.[1]

/** Whether it asks for votes, or for pre-votes. */
export const campaigns = ({ role, status }: Pick<ServerView, 'role' | 'status'>): boolean =>
  (role === 'candidate' || role === 'preCandidate') && status !== 'down'

/** Whether a running server that is no leader is out of reach of every leader of its term or a later one. */
export const isLonely = ({ id, role, status, term }: ServerView, { servers }: RaftView, world: WorldView): boolean =>
  status === 'up' &&
  role !== 'leader' &&
  !servers.some((one) => one.role === 'leader' && one.status === 'up' && one.term >= term && !isCut(world, one.id, id))

/** Whether it runs, votes and reaches a majority. */
export const canLead = (server: ServerView, { servers, recovery }: RaftView, world: WorldView): boolean =>
  server.status === 'up' &&
  !recovery.former.includes(server.id) &&
  server.configuration !== null &&
  isVoter(server.configuration, server.id) &&
  hasMajority(server, servers, world)

/** The leader that can commit: it reaches a majority, in which no voter has gone on to a later term. */
export function workingLeader(view: RaftView, world: WorldView, isFormer = false): ServerView | undefined {
  const servers = view.servers.filter(({ id }) => view.recovery.former.includes(id) === isFormer)
  return servers.find((leader) => {
    if (leader.role !== 'leader' || leader.status !== 'up') return false
    const loyal = servers.filter(({ term }) => term <= leader.term)
    return hasMajority(leader, loyal, world)
  })
}

/** The leader of an earlier cluster that can commit beside a forced one. */
export const formerLeader = (view: RaftView, world: WorldView) => workingLeader(view, world, true)

/** The leader whose heartbeats still reach all of these servers that run, so that none of them calls an election. */
export const followedBy = (some: readonly ServerView[], { servers }: RaftView, world: WorldView) =>
  servers.find(
    ({ id, role, status }) =>
      role === 'leader' &&
      status === 'up' &&
      some.every((one) => one.status !== 'up' || one.id === id || (one.leaderId === id && !isCut(world, id, one.id))),
  )?.id

/** Whether it was elected in this term. */
export const hasLed = ({ reigns }: RaftView, id: ProcessId, term: number): boolean =>
  reigns.some((one) => one.term === term && one.leaders.includes(id))

export const votersIn = ({ servers, members }: RaftView): ProcessId[] =>
  servers.flatMap(({ id }) => (members === undefined || isVoter(members, id) ? id : []))

const SAME_ENTRY = ['index', 'term', 'text', 'client', 'serial'] as const

export const holds = ({ recent, atFork }: ServerView, entry: EntryView): boolean =>
  [...recent, atFork].some((one) => SAME_ENTRY.every((field) => one?.[field] === entry[field]))

/** Whether its entry at this index is still on its way to the disk, so that it does not count as a copy. */
export const isSaving = ({ recent, disk }: ServerView, { index }: Pick<EntryView, 'index'>): boolean =>
  disk.unsynced > 0 && (index > disk.lastIndex || recent.some((one) => one.index === index && !one.synced))

/** Whether it has this entry neither in its log nor in its snapshot. */
export const lacks = (server: ServerView, entry: EntryView): boolean =>
  entry.index > (server.snapshot?.compactedTo ?? 0) && !holds(server, entry)

/** At a clash: the leader's entry, or else the first server's, and the servers that have another. */
export function clashIn({ servers, leader, hasClash }: RaftView) {
  const entry = servers.find(({ id }) => id === leader)?.atFork ?? servers.find(({ atFork }) => atFork)?.atFork
  return hasClash && entry ? { entry, others: servers.filter((one) => one.atFork && !holds(one, entry)) } : undefined
}

/** For a link that is cut one way only: whether `id` still hears `other`, or is still heard by it. */
export function oneWay(world: WorldView, id: ProcessId, other: ProcessId): 'hears' | 'is heard' | null {
  const isMute = isCut(world, id, other)
  const isDeaf = isCut(world, other, id)
  return isMute === isDeaf ? null : isMute ? 'hears' : 'is heard'
}

/** Whether a server's own disk takes longer than the others'. */
export function hasSlowDisk({ processes, disk }: WorldView, id: ProcessId): boolean {
  const own = processes.find((one) => one.id === id)?.ownDisk?.sync
  return own !== undefined && sample(own, 0.5) > sample(disk.sync, 0.5)
}
