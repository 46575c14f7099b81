import { formatDuration, grounds, names, valueRow, who } from '../../../../kit/index.ts'
import type { Note } from '../../protocol/notes.ts'
import { votersOf } from '../../protocol/voters.ts'
import type { Raft } from '../../types.ts'
import { logsCard } from './cards.ts'
import { type Declared, entry, firstLacking, type RaftClaim, type RaftHandled, term, vote } from './facts.ts'
import { recentContacts, votes } from './quorums.ts'

const { has, lacks, trigger } = grounds

function campaign(number: number, isPre: boolean, { self, before, waited }: RaftHandled): RaftClaim {
  const deed = isPre ? `asks whether it could win term ${number}` : `campaigns for term ${number}`
  const effect = isPre
    ? 'Each time it only asks (pre-vote), so its term stays.'
    : `Each timeout adds 1 to its term, which is now ${number}.`
  const common = {
    label: isPre ? 'only asks' : `campaigns, term ${number}`,
    series: `campaign ${self}`,
    again: (times: number) => `${who(self)} hears no leader, and times out ${times} times. ${effect}`,
  }
  if (waited && before.role !== 'follower') {
    const { count, need, ground } = votes(self, before)
    const says = `${who(self)} has only ${count} votes, and needs ${need}. Its timer runs out, so it ${deed}.`
    return {
      ...common,
      question: `Why did ${who(self)} campaign again, for term ${number}?`,
      says,
      grounds: [ground(false)],
    }
  }
  const silent = before.leaderId === null ? 'from no leader' : `nothing from ${who(before.leaderId)}`
  const because = waited ? ` has heard ${silent} for ${waited}, its election timeout. It` : ''
  return {
    ...common,
    question: `Why did ${who(self)} campaign for term ${number}?`,
    says: `${who(self)}${because} ${deed}.`,
  }
}

function refusal(note: Note & { type: 'refusedVote' }, { self, after, scene }: RaftHandled): RaftClaim {
  const { candidate, votedFor, term: number, pre } = note
  const refuses = `${who(self)} refuses ${who(candidate)}`
  const common = {
    question: `Why did ${who(self)} refuse ${who(candidate)} its ${pre ? 'pre-vote' : 'vote'}?`,
    about: [candidate],
    series: `refuses ${candidate} ${note.why}`,
    sends: (message: Raft['message']) => 'voteGranted' in message,
  }
  if (note.why === 'oldTerm')
    return {
      ...common,
      label: `is in term ${number}`,
      says: `${refuses}: it is in term ${number} already.`,
      grounds: [has(term(number)), trigger],
    }
  if (note.why === 'leaderCurrent')
    return {
      ...common,
      label: 'hears a leader',
      says: `${refuses}: it ${after.role === 'leader' ? 'is the leader' : 'still hears from a leader'}.`,
    }
  if (note.why === 'alreadyVoted') {
    const choice = votedFor === self ? 'itself' : who(votedFor ?? '')
    const says = `${refuses}: it has one vote in term ${number}, and has given it to ${choice}.`
    return { ...common, label: `voted for ${choice}`, says, grounds: [has(vote(votedFor ?? '', number)), trigger] }
  }
  const theirs = scene.stateOf(candidate)?.log
  const lacking = theirs && (firstLacking(theirs, after.log) ?? after.log.at(after.log.length - 1))
  const logs = [
    { id: self, log: after.log },
    { id: candidate, log: theirs },
  ]
  return {
    ...common,
    label: 'its log is newer',
    says: `${refuses}, whose log is behind its own.`,
    grounds: [lacking && lacks(entry(lacking), candidate), trigger],
    card: logsCard(logs, lacking?.index ?? after.log.length),
  }
}

function stepDown({ because, was, term: number }: Note & { type: 'steppedDown' }, handled: RaftHandled): RaftClaim {
  const { self, before, config } = handled
  const question = was === 'leader' ? `Why did ${who(self)} step down?` : `Why did ${who(self)} give up its campaign?`
  const common = { question, label: was === 'leader' ? 'steps down' : 'gives up', isRoutine: was !== 'leader' }
  if (because === null) return { ...common, says: `${who(self)} is no longer a voter, so it steps down.` }
  if (because === self) {
    const time = config.periodicQuorumCheck ? config.electionTimeoutMin : config.electionTimeoutMax
    const { need, ground } = recentContacts(self, before, time - config.heartbeatInterval)
    const says = `Fewer than ${need} servers have answered ${who(self)} for ${formatDuration(time)}. With check-quorum, a leader then steps down.`
    return { ...common, says, grounds: [ground(false)] }
  }
  if (number === before.currentTerm)
    return { ...common, says: `${who(self)} hears that ${who(because)} has won term ${number}.` }
  return {
    ...common,
    says: `${who(self)} hears of term ${number} from ${who(because)}. A server that sees a higher term becomes a follower.`,
    grounds: [has(term(number))],
    card: [valueRow(who(self), `term ${before.currentTerm}`), valueRow(who(because), `term ${number}`, 'decides')],
  }
}

export const electionNotes: Declared['notes'] = {
  becamePreCandidate: (note, handled) => campaign(note.term, true, handled),
  becameCandidate(note, handled) {
    const { self, before, trigger: event } = handled
    if (note.after === 'timeout') return campaign(note.term, false, handled)
    const common = {
      question: `Why did ${who(self)} campaign for term ${note.term}?`,
      label: `campaigns, term ${note.term}`,
    }
    if (note.after === 'transfer')
      return { ...common, says: `${who(self)} campaigns at once, because the leader hands over to it.` }
    const { count, ground } = votes(self, before, [
      ...before.votesGranted,
      ...(event.type === 'delivered' ? [event.from] : []),
    ])
    return {
      ...common,
      says: `${count} would vote for ${who(self)}, so it campaigns for term ${note.term}.`,
      grounds: [ground(true)],
    }
  },
  becameLeader(note, { self, after }) {
    const { count, ground } = votes(self, after, note.votes)
    const others = votersOf(after).filter((id) => id !== self && note.votes.includes(id))
    return {
      question: `Why did ${who(self)} win term ${note.term}?`,
      label: `wins, ${count} votes`,
      says: `${who(self)} has its own vote${others[0] ? ` and ${others[1] ? 'those' : 'that'} of ${names(others)}` : ''}. ${count} is a majority, so it leads term ${note.term}.`,
      grounds: [ground(true)],
      verdict: 'fine',
    }
  },
  voted: ({ candidate, term: number }, { self }) => ({
    question: `Why did ${who(self)} vote for ${who(candidate)} in term ${number}?`,
    label: `votes for ${who(candidate)}`,
    says: `${who(self)} votes for ${who(candidate)}: it is the first to ask in term ${number} whose log is not behind.`,
    about: [candidate],
    series: `votes for ${candidate}`,
    sends: (message: Raft['message']) => 'voteGranted' in message,
  }),
  refusedVote: refusal,
  steppedDown: stepDown,
  transferBegun: ({ to }, { self }) => ({
    question: `Why does ${who(self)} hand over to ${who(to)}?`,
    label: 'hands over',
    says: `${who(self)} takes no more requests, and tells ${who(to)} to campaign once that has its whole log.`,
  }),
  transferAborted: ({ to }, { self, waited }) => ({
    question: `Why did ${who(to)} not take over?`,
    label: 'stays leader',
    says: `${who(to)} has not taken over within ${waited}, so ${who(self)} stays leader.`,
    grounds: [grounds.away(to), trigger],
  }),
}
