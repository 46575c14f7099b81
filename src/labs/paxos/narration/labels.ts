import { byType, capitalize, type OutcomeWords } from '../../../kit/index.ts'
import { type Ballot, ballotText, roundOf } from '../protocol/ballot.ts'
import type { Phase } from '../protocol/keys/state.ts'
import type { Message, SlotVote } from '../protocol/messages.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import { hueOf, type Value, valueText } from '../protocol/value.ts'
import type { Vote } from '../protocol/acceptor.ts'

/** An operation in a few words. */
export const operationText = byType<Operation>({
  propose: ({ value }) => `propose ${value}`,
  look: 'what is chosen?',
  write: ({ key, value }) => `${key} = ${value}`,
  read: ({ key }) => `read ${key}`,
  serialRead: ({ key }) => `read ${key}`,
  cas: ({ expected, key, value }) =>
    expected === null ? `insert ${key} = ${value} if absent` : `${key}: ${expected} → ${value}`,
})

/** An insert of a word, such as `neo = ann`, is shown as a person who claims the key: `Ann`. */
export const claimantOf = (what: Operation): string | null =>
  what.type === 'cas' && what.expected === null && /^[a-z]{2,}$/i.test(what.value) ? capitalize(what.value) : null

/** The outcome in a word or two. */
export const outcomeText = byType<Outcome, OutcomeWords>({
  chosen: ({ value }) => ({ text: `${value} is chosen`, verdict: 'ok' }),
  cannotTell: { text: 'cannot tell', verdict: 'failed' },
  written: { text: 'written', verdict: 'ok' },
  read: ({ value }) => ({ text: value ?? 'nothing', verdict: 'ok' }),
  applied: { text: 'applied', verdict: 'ok' },
  notApplied: ({ value }) => ({ text: `not applied: ${value ?? 'nothing'}`, verdict: 'ok' }),
  unknown: { text: 'unknown', verdict: 'open' },
  failed: { text: 'failed', verdict: 'failed' },
})

/** The value that a message carries, for its pill. */
export const payload = byType<Message, string | null>({
  Prepare: ({ ballot }) => ballotText(ballot),
  KeyPrepare: ({ ballot }) => ballotText(ballot),
  Promise: ({ votes }) =>
    votes.length > 1 ? `in ${votes.length} slots` : votes[0] ? valueText(votes[0].vote.value) : null,
  Accept: ({ value }) => valueText(value),
  Chosen: ({ values }) => (values.length === 1 ? valueText(values[0] as Value) : `${values.length} slots`),
  KeyPropose: ({ proposal }) => proposal.value ?? 'no change',
  KeyCommit: ({ row }) => row.value ?? 'no value',
  KeyRow: ({ row }) => row.value ?? 'no value',
  Request: ({ what }) =>
    what.type === 'cas' && what.expected === null ? `insert ${what.key} = ${what.value}` : operationText(what),
  Answer: ({ outcome }) => outcomeText(outcome).text,
  LastVote: (message) => label(message),
  default: null,
})

/** A word or two for diagrams and exports. */
export const label = byType<Message>({
  Prepare: ({ ballot }) => `prepare ${ballotText(ballot)}`,
  KeyPrepare: ({ ballot }) => `prepare ${ballotText(ballot)}`,
  Promise: ({ votes }) => promiseLabel(votes),
  KeyPromise: 'promise',
  Accept: ({ value }) => `accept ${valueText(value)}`,
  KeyPropose: ({ proposal }) => `accept ${proposal.value ?? 'nothing'}`,
  Reject: ({ promised }) => `no, ${ballotText(promised)}`,
  KeyReject: ({ promised }) => `no, ${ballotText(promised)}`,
  Chosen: ({ values }) => (values.length === 1 ? `chosen ${valueText(values[0] as Value)}` : 'chosen'),
  LastVote: ({ vote }) => (vote === null ? 'no vote' : valueText(vote.value)),
  Accepted: 'accepted',
  Heartbeat: 'heartbeat',
  Learn: 'which?',
  Look: 'your vote?',
  KeyRead: 'read',
  KeyRow: 'row',
  KeyAccepted: 'accepted',
  KeyCommit: 'commit',
  KeyCommitted: 'committed',
  Request: 'request',
  Answer: 'answer',
  NotLeader: 'not leader',
})

/** A promise with several votes shows only their number. */
function promiseLabel(votes: readonly SlotVote[]): string {
  if (votes.length === 0) return 'promise'
  return votes.length === 1
    ? `promise, ${valueText((votes[0] as SlotVote).vote.value)}`
    : `promise, ${votes.length} votes`
}

/** A message about a plain value has its colour; in a log, votes and heartbeats have the colour of their ballot's round. */
export const hue = byType<Message, number | null>({
  Accept: ({ value, ballot }) => hueOfValue(value, ballot),
  Chosen: ({ values }) => (values[0]?.command === null ? hueOf(values[0].id) : null),
  LastVote: ({ vote }) => (vote === null ? null : hueOf(vote.value.id)),
  Accepted: ({ value, ballot }) => hueOfValue(value, ballot),
  Promise: ({ votes }) => plainHue(votes),
  KeyPropose: ({ proposal }) => (proposal.value === null ? null : hueOf(proposal.value)),
  KeyCommit: ({ row }) => (row.value === null ? null : hueOf(row.value)),
  KeyRow: ({ row }) => (row.value === null ? null : hueOf(row.value)),
  Heartbeat: ({ ballot }) => roundOf(ballot),
  default: null,
})

/** A promise that reports a vote for a plain value has that value's colour. */
function plainHue([first]: readonly SlotVote[]): number | null {
  return first === undefined || first.vote.value.command !== null ? null : hueOf(first.vote.value.id)
}

const hueOfValue = ({ id, command }: Value, ballot: Ballot): number => (command === null ? hueOf(id) : roundOf(ballot))

/** `(2.3, blue)`. */
export const proposalText = ({ ballot, value }: Vote<Value | string>): string =>
  `(${ballotText(ballot)}, ${typeof value === 'string' ? value : valueText(value)})`

/** The phases of a coordinator, in words. */
export const PHASES: Readonly<Record<Phase, string>> = {
  prepare: 'asks for promises',
  repair: 'passes a commit on',
  read: 'reads the row',
  finish: 'finishes a write',
  propose: 'asks for votes',
  commit: 'commits',
}
