import { byType, type ProcessId, type Sentence, type ToldEvent, type World } from '../../../kit/index.ts'
import type { ClusterConfig, ConfigChange, JoinAs } from '../protocol/membership/conf-change.ts'
import type { ReadMode } from '../protocol/messages.ts'
import type { Note, Occasion, Why } from '../protocol/notes.ts'
import { commandText } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { isMajorityUp } from './votes.ts'

/** What an event line means to the situation. The line's `about` begins with the process at which it happened. */
export type Fact =
  | { type: 'campaigned'; term: number; after: Occasion }
  | { type: 'elected'; term: number; votes: number }
  | { type: 'refusedVote'; term: number; why: Why; pre: boolean }
  /** A leader is deposed by a higher term. It resigns if it loses its quorum or its membership. */
  | { type: 'deposed' | 'resigned'; term: number }
  /** A crash leaves too few voters, or a server restarts while enough are up. */
  | { type: 'lostMajority' | 'hasMajority' }
  | { type: 'handsOver' | 'keptLead' | 'forcedCluster' | 'expelled' | 'exitedEmpty' }
  | { type: 'retried' | 'redirected' | 'ended' | 'askedIndex' | 'heldRead' | 'gaveIndex'; operation: string }
  | { type: 'servedRead'; operation: string; mode: ReadMode }
  | { type: 'logged'; operation: string; index: number; term: number }
  | { type: 'committed'; operations: readonly string[]; index: number; term: number }
  /** Every follower within the leader's reach has applied the entries up to `index`. */
  | { type: 'applied' | 'caughtUp'; index: number }
  | { type: 'refusedEntries' | 'steppedBack' | 'installedSnapshot' }
  | { type: 'erased'; term: number; writes: readonly ErasedWrite[] }
  | { type: 'asksToJoin'; as: JoinAs }
  | { type: 'changeLogged'; index: number; changes: readonly ConfigChange[]; config: ClusterConfig }
  | { type: 'changeCommitted'; config: ClusterConfig }

interface ErasedWrite {
  operation: string
  client: ProcessId
  text: string
}

export type Line<T extends Fact['type'] = Fact['type']> = ToldEvent & { details: Fact & { type: T } }

/** Adds to a sentence that was just made. Copying it would take a twentieth of a replay's time. */
export const withFact = (sentence: Sentence, details: Fact): Sentence =>
  Object.assign(sentence, { fact: details.type, details })

/** The lines with one of these facts. */
export const linesOf = <T extends Fact['type']>(events: readonly ToldEvent[], ...types: T[]): Line<T>[] =>
  events.filter((event): event is Line<T> => types.includes((event as Partial<Line<T>>).details?.type as T))

/** The id of the operation that an entry or a message belongs to. */
export const operationOf = ({ client, serial }: { client: ProcessId; serial: number }): string => `${client}#${serial}`

export const factOf = byType<Note, Fact | null, [id: ProcessId, world: World<Raft>]>({
  becamePreCandidate: ({ term }) => ({ type: 'campaigned', term, after: 'timeout' }),
  becameCandidate: ({ term, after }) => ({ type: 'campaigned', term, after }),
  becameLeader: ({ term, votes }) => ({ type: 'elected', term, votes: votes.length }),
  refusedVote: ({ term, why, pre }) => ({ type: 'refusedVote', term, why, pre }),
  steppedDown: ({ was, because, term }, id) =>
    was === 'leader' ? { type: because === id || because === null ? 'resigned' : 'deposed', term } : null,
  transferBegun: { type: 'handsOver' },
  transferAborted: { type: 'keptLead' },
  transferGivenUp: { type: 'keptLead' },
  askedAgain: ({ operation }) => ({ type: 'retried', operation }),
  redirected: ({ to, operation }) => (to === null ? null : { type: 'redirected', operation }),
  truncated: (note, id, world) => {
    const writes = (serverState(world, id)?.erased?.writes ?? [])
      .filter(({ index, term, client }) => client !== '' && note.entries[index - note.from]?.term === term)
      .map((entry) => ({ operation: operationOf(entry), client: entry.client, text: commandText(entry.command) }))
    return { type: 'erased', term: note.term, writes }
  },
  installedSnapshot: { type: 'installedSnapshot' },
  forcedCluster: { type: 'forcedCluster' },
  expelled: { type: 'expelled' },
  exitedEmpty: { type: 'exitedEmpty' },
  restored: (_, _id, world) => (isMajorityUp(world) ? { type: 'hasMajority' } : null),
  asksToJoin: (note) => note,
  configProposed: ({ index, changes, config }) => ({ type: 'changeLogged', index, changes, config }),
  configCommitted: ({ config }) => ({ type: 'changeCommitted', config }),
  default: null,
})
