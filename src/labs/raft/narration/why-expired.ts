import {
  causeOf,
  earlier,
  type Event,
  type EventOf,
  formatDuration,
  names,
  type Past,
  type ProcessId,
  type Sentence,
  who,
} from '../../../kit/index.ts'
import type { Note } from '../protocol/notes.ts'
import type { Raft } from '../types.ts'

type Expired = EventOf<Raft, 'expired'>
type Delivered = EventOf<Raft, 'delivered'>
type Refused = Extract<Note, { type: 'refusedVote' }>

/** Explains the expiry of a timer that awaited a majority of replies. Null for other events. */
export function majorityMissed(event: Event<Raft>, past: Past<Raft>): Sentence | null {
  if (event.type !== 'expired' || causeOf(event, 'command') !== null) return null
  const types = event.awaits?.types ?? []
  if (event.timer === 'quorum') return expirySentence(event, past, 'no majority had answered', [])
  if (event.timer !== 'election' || !types.includes('RequestVoteReply')) return null
  const { granted, refused, silent } = votesOf(event, past)
  const parts = [
    `no majority had voted for it, only ${names([event.process, ...granted])}`,
    ...refused.map(({ why, ids }) => `refused by ${names(ids)}, ${why}`),
    ...(silent.length === 0 ? [] : [`no answer from ${names(silent)}`]),
  ]
  return expirySentence(event, past, parts.join('; '), [...granted, ...refused.flatMap(({ ids }) => ids), ...silent])
}

function expirySentence(event: Expired, past: Past<Raft>, missed: string, about: readonly ProcessId[]): Sentence {
  const set = past.event(causeOf(event, 'timer') ?? 0)
  const span = set === null ? '' : ` after ${formatDuration(event.at - set.at)}`
  const text = `The ${event.timer} timer of ${who(event.process)} expired${span}: ${missed}`
  return { text, about: [event.process, ...about], tone: 'plain' }
}

/** Collects the votes since the candidacy began, ignoring late pre-vote replies. */
function votesOf(event: Expired, past: Past<Raft>) {
  const replies: Delivered[] = []
  const asked = new Set<ProcessId>()
  const began = earlier(past, event, (now) => {
    if (now.type === 'sent' && REQUESTS.has(now.message.type)) asked.add(now.to)
    if (now.type === 'delivered' && 'voteGranted' in now.message) replies.push(now)
    return now.type === 'noted' && CANDIDACIES.has(now.note.type)
  })
  const type = began?.type === 'noted' && began.note.type === 'becameCandidate' ? 'RequestVoteReply' : 'PreVoteReply'
  const counted = replies.filter(({ message }) => message.type === type)
  const granted = counted.filter(({ message }) => 'voteGranted' in message && message.voteGranted)
  const refusals = counted.filter((one) => !granted.includes(one))
  const reasons = refusals.map((reply) => reasonOf(reply, past))
  return {
    granted: idsOf(granted),
    refused: [...new Set(reasons)].map((why) => ({ why, ids: idsOf(refusals.filter((_, i) => reasons[i] === why)) })),
    silent: [...asked].filter((id) => !counted.some(({ from }) => from === id)).toSorted(),
  }
}

const idsOf = (replies: readonly Delivered[]): ProcessId[] => [...new Set(replies.map(({ from }) => from))].toSorted()

/** The reason that the voter noted when it refused. */
function reasonOf(reply: Delivered, past: Past<Raft>): string {
  const sent = past.event(causeOf(reply, 'message') ?? 0)
  const isIt = (now: Event<Raft>) =>
    now.type === 'noted' && now.note.type === 'refusedVote' && now.note.candidate === reply.process
  const refusal = sent === null ? null : earlier(past, sent, isIt, 200)
  return refusal?.type === 'noted' && refusal.note.type === 'refusedVote' ? REASONS[refusal.note.why](refusal.note) : ''
}

const REASONS: Record<Refused['why'], (note: Refused) => string> = {
  alreadyVoted: ({ votedFor }) => `having voted for ${who(votedFor ?? 'another')}`,
  notUpToDate: () => 'with a more up-to-date log',
  oldTerm: ({ term }) => `in term ${term} already`,
  leaderCurrent: () => 'having just heard from a leader',
}

const REQUESTS = new Set(['RequestVote', 'PreVote'])
const CANDIDACIES = new Set(['becameCandidate', 'becamePreCandidate'])
