import type { Traced } from '../../../kit/index.ts'
import { lastIndex, lastTerm } from '../protocol/log/entry.ts'
import type { AppendEntries, InstallSnapshot, PreVote, RequestVote } from '../protocol/messages.ts'
import type { Why } from '../protocol/notes.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Raft } from '../types.ts'
import type { Decision } from './view-types.ts'

const MOST_DELETED = 48
const AT_START: Decision = { message: null, mark: null, lags: true, advance: null }

type Marked = Pick<Decision, 'message' | 'mark'>

/** Derives the decision that the stage marks and the story tells from the rules that a server traces. */
export function decide(last: Decision | null, test: Traced<Raft>, self: Raft['state']): Decision | null {
  if (self.kind !== 'server') return last
  const before = last ?? AT_START
  const { message, mark } = markAfter(before, test, self) ?? AT_START
  const lags = lagsAfter(before, test)
  const advance = advanceAfter(before, test)
  return mark === before.mark && lags === before.lags && advance === before.advance
    ? last
    : { message, mark, lags, advance }
}

function lagsAfter({ lags }: Decision, [rule, fired, values]: Traced<Raft>): boolean {
  switch (rule) {
    case 'election.start':
    case 'vote.term':
    case 'snapshot.install':
      return false
    case 'append.prevLog':
      return lags || fired
    case 'append.conflict':
      return lags || fired || values.from <= values.request.leaderCommit
    case 'append.commit':
      return lags && values.checked < values.leaderCommit
    default:
      return lags
  }
}

function advanceAfter({ advance, lags }: Decision, [rule, fired, values]: Traced<Raft>): Decision['advance'] {
  switch (rule) {
    case 'request.serial':
    case 'request.logged':
    case 'append.term':
      return null
    case 'request.append':
      return { type: 'logged', entry: values }
    case 'append.commit': {
      const hasCaughtUp = lags && values.checked >= values.leaderCommit
      return fired || hasCaughtUp ? { type: 'accepted', commitBefore: values.mine, hasCaughtUp } : null
    }
    default:
      return advance
  }
}

function markAfter(last: Marked, test: Traced<Raft>, self: ServerState): Marked | null {
  const [rule, fired, values] = test
  const was = last.mark?.type
  switch (rule) {
    case 'term.newer':
    case 'election.win':
      return fired ? null : last
    case 'election.start':
      return { message: null, mark: { type: 'campaign', after: values.after } }
    case 'vote.leader':
    case 'preVote.leader':
      return fired ? vote(self, values.request, 'leaderCurrent') : last
    case 'vote.term':
    case 'preVote.term':
      return fired ? vote(self, values.request, 'oldTerm') : last
    case 'vote.once':
      return fired ? vote(self, values.request, 'alreadyVoted') : last
    case 'vote.log':
    case 'preVote.log':
      return vote(self, values.request, fired ? 'notUpToDate' : null)
    case 'append.term': {
      // The old leader's last heartbeats must not hide an election.
      if (!fired || was === 'vote' || was === 'campaign') return last
      const { request: message } = values
      return { message, mark: { type: 'oldTerm', leader: message.leaderId, term: message.term } }
    }
    case 'append.prevLog': {
      if (!fired) return was === 'stored' || was === 'snapshot' ? last : null
      const { request: message, found } = values
      return { message, mark: { type: 'mismatch', found, entries: message.entries.length, ...checkOf(message) } }
    }
    case 'append.conflict':
      return stored(self, values.request, values.from)
    case 'reply.back': {
      const { reply: message, follower, from, to } = values
      return fired ? { message, mark: { type: 'steppedBack', message, follower, from, to } } : last
    }
    case 'snapshot.old':
      return fired && values.chunk.done ? snapshot(values.chunk, true) : last
    case 'snapshot.install':
      return snapshot(values.chunk, false)
    default:
      return last
  }
}

function vote({ log }: ServerState, message: RequestVote | PreVote, why: Why | null): Marked {
  return { message, mark: { type: 'vote', message, why, lastIndex: lastIndex(log), lastTerm: lastTerm(log) } }
}

const checkOf = ({ leaderId, prevLogIndex, prevLogTerm }: AppendEntries) => ({
  leader: leaderId,
  prevLogIndex,
  prevLogTerm,
})

/** The log still has the entries that the message replaces. */
function stored({ log }: ServerState, message: AppendEntries, from: number): Marked {
  const deleted = log.slice(Math.max(from - 1, log.length - MOST_DELETED)).map(({ index, term }) => ({ index, term }))
  const to = message.prevLogIndex + message.entries.length
  return { message, mark: { type: 'stored', from, to, deleted, ...checkOf(message) } }
}

function snapshot(message: InstallSnapshot, isOld: boolean): Marked {
  return {
    message,
    mark: { type: 'snapshot', index: message.lastIncludedIndex, term: message.lastIncludedTerm, isOld },
  }
}
