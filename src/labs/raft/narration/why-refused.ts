import { type Event, formatDuration, headOf, type Past, type WhyNot, type World, who } from '../../../kit/index.ts'
import { lastIndex, lastTerm } from '../protocol/log/entry.ts'
import type { Note } from '../protocol/notes.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { logsText } from './repair.ts'
import type { PreVote, RequestVote } from '../protocol/messages.ts'

type Refused = Extract<Note, { type: 'refusedVote' }>

/** Explains a refused vote with the rule and the values it compared. */
export function ruleOfRefusal(event: Event<Raft>, world: World<Raft>, past: Past<Raft>): WhyNot | null {
  if (event.type !== 'noted' || event.note.type !== 'refusedVote') return null
  const { note, process } = event
  const text = comparedText(note, process, requestOf(headOf(past, event)), world)
  return {
    question: `Why did ${who(process)} refuse ${who(note.candidate)} its ${note.pre ? 'pre-vote' : 'vote'}?`,
    reasons: [{ text: RULES[note.why] }, ...(text ? [{ text, about: [process, note.candidate] }] : [])],
  }
}

const RULES: Record<Refused['why'], string> = {
  alreadyVoted: 'A server votes for at most one candidate in a term, first come, first served (§5.2).',
  notUpToDate:
    'A vote goes only to a candidate whose log is at least as up-to-date: a later last term, or the same and no shorter (§5.4.1).',
  oldTerm: 'A request of an earlier term is refused (§5.1).',
  leaderCurrent:
    'A server that has heard from a leader within the minimum election timeout votes for nobody, and adopts no term (thesis §4.2.3).',
}

type Request = (RequestVote | PreVote) & { term: number }

function comparedText(note: Refused, id: string, message: Request | null, world: World<Raft>): string | null {
  const { candidate, term, votedFor } = note
  const state = serverState(world, id)
  switch (note.why) {
    case 'alreadyVoted':
      return `In term ${term}, ${who(id)} had voted for ${who(votedFor ?? 'nobody')}.`
    case 'oldTerm':
      return `${who(candidate)} asked for term ${message?.term ?? '?'}; ${who(id)} is in term ${term}.`
    case 'notUpToDate':
      return (
        message &&
        state &&
        `${logsText(id, { message, lastIndex: lastIndex(state.log), lastTerm: lastTerm(state.log) })}.`
      )
    case 'leaderCurrent': {
      if (state?.role === 'leader') return `${who(id)} leads itself, in term ${term}.`
      const least = formatDuration(world.configOf(id).electionTimeoutMin)
      return `${who(id)} had heard from ${who(state?.leaderId ?? 'a leader')} less than ${least} ago.`
    }
  }
}

/** The refused request, which is the message delivered just before the note. */
function requestOf(event: Event<Raft> | null): Request | null {
  if (event?.type !== 'delivered') return null
  const { message } = event
  if (message.type === 'RequestVote') return message
  return message.type === 'PreVote' ? { ...message, term: message.nextTerm } : null
}
