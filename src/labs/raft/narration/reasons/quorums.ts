import { grounds, type Micros, type ProcessId } from '../../../../kit/index.ts'
import type { Entry } from '../../protocol/log/entry.ts'
import type { PendingRead, ServerState } from '../../protocol/state.ts'
import { votersOf } from '../../protocol/voters.ts'
import type { Raft } from '../../types.ts'
import { entry, pendingRead, preVoteRound, type RaftFact, vote } from './facts.ts'

type Fits = (message: Raft['message']) => boolean

/** The voters that a server counts, as a ground and in words: `2 of 5`. */
function counting(
  state: ServerState,
  counts: (id: ProcessId) => boolean,
  since: RaftFact | Micros,
  asks: Fits,
  answers: Fits,
) {
  const members = votersOf(state)
  const counted = members.filter(counts)
  const need = Math.floor(members.length / 2) + 1
  return {
    count: `${counted.length} of ${members.length}`,
    counted,
    need,
    ground: (isMet: boolean) => grounds.quorum<Raft, ServerState>({ members, counted, isMet, since, asks, answers }),
  }
}

/** The votes or pre-votes of the campaign that a state is in. */
export function votes(self: ProcessId, state: ServerState, granted: readonly ProcessId[] = state.votesGranted) {
  const { role, round, currentTerm } = state
  const isPre = role === 'preCandidate'
  const isOwn: Fits = (message) =>
    isPre ? 'round' in message && message.round === round : 'term' in message && message.term === currentTerm
  return counting(
    state,
    (id) => granted.includes(id),
    isPre ? preVoteRound(round) : vote(self, currentTerm),
    (message) => message.type === (isPre ? 'PreVote' : 'RequestVote') && isOwn(message),
    (message) => 'voteGranted' in message && message.voteGranted && isOwn(message),
  )
}

/** The copies of an entry that a leader knows of. */
export const copies = (self: ProcessId, state: ServerState, it: Entry) =>
  counting(
    state,
    (id) => (id === self ? state.syncedIndex : (state.progress.get(id)?.match ?? 0)) >= it.index,
    entry(it),
    (message) => entry(it).isIn?.(message) === true,
    (message) => 'matchIndex' in message && message.matchIndex >= it.index && message.term === state.currentTerm,
  )

/** The followers that have answered a leader's heartbeats from one round on. */
export const contacts = (self: ProcessId, state: ServerState, round: Micros, since: RaftFact | Micros) =>
  counting(
    state,
    (id) => id === self || (state.answered[id] ?? 0) >= Math.max(1, round),
    since,
    (message) => message.type === 'AppendEntries' && message.round >= round,
    (message) => message.type === 'AppendEntriesReply' && message.round >= round,
  )

export const recentContacts = (self: ProcessId, state: ServerState, time: Micros) =>
  contacts(self, state, state.round - time, time)

export const readContacts = (self: ProcessId, state: ServerState, { round, client, serial }: PendingRead) =>
  contacts(self, state, round, pendingRead(client, serial))
