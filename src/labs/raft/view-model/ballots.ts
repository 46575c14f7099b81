import type { ProcessId, WorldView } from '../../../kit/index.ts'
import { majorityOf } from '../protocol/quorum.ts'
import { campaigns, isCut } from './reach.ts'
import type { RaftView, ServerView } from './view-types.ts'

export interface NamedVotes {
  granted: readonly ProcessId[]
  /** Votes that are cast, and on their way to the disk or to the candidate. */
  coming: readonly ProcessId[]
  /** Under a joint configuration, the least that may do. */
  needed: number
}

/** The voters of a candidate. */
export function votersOf(server: ServerView, { servers }: RaftView, world: WorldView): NamedVotes | null {
  const { id, role, term, configuration, votesGranted: granted } = server
  if (!campaigns(server) || configuration === null) return null
  const isOnItsWay = (voter: ServerView) =>
    (voter.disk.unsynced > 0 ||
      world.flights.some(({ from, to, type }) => from === voter.id && to === id && type === 'RequestVoteReply')) &&
    !isCut(world, voter.id, id)
  const coming = servers.filter(
    (one) =>
      role === 'candidate' && one.term === term && one.votedFor === id && !granted.includes(one.id) && isOnItsWay(one),
  )
  return {
    granted,
    coming: coming.map((one) => one.id),
    needed: Math.max(majorityOf(configuration.voters.length), granted.length + 1),
  }
}

/** Its vote in its term, once that is on disk. Until then a crash takes it back. A lying disk is taken at its word. */
export const savedVoteOf = ({ term, votedFor, disk }: ServerView): ProcessId | null =>
  disk.unsynced === 0 || (disk.term === term && disk.votedFor === votedFor) ? votedFor : null

export const isSavingVote = (server: ServerView): boolean => savedVoteOf(server) !== server.votedFor

/** Its saved votes in its term, also those that came after it had won. */
export const votesCastFor = ({ id, term, wonWith }: ServerView, all: readonly ServerView[]): number =>
  Math.max(wonWith, all.filter((one) => one.term === term && savedVoteOf(one) === id).length)

/** A follower's vote, until it knows that an entry of its term is committed. With `lasts`, until that term's first command. */
export function voteOf({ role, term, votedFor, recent, lastTerm }: ServerView, lasts: boolean): ProcessId | null {
  if (role !== 'follower') return null
  const last = recent.at(-1)
  return lastTerm < term || (last?.kind === 'noop' && (!last.committed || (lasts && term > 1))) ? votedFor : null
}
