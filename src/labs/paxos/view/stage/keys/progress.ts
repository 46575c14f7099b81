import type { Flying } from '../../../../../kit/index.ts'
import type { Mood } from '../../../../../ui/index.ts'
import { operationText, outcomeText } from '../../../narration/labels.ts'
import type { Outcome } from '../../../protocol/operations.ts'
import type { PaxosView, RoundView } from '../../../view-model/view-types.ts'
import { roundIn } from '../../../view-model/ballots.ts'
import { type Claim, isOverturned, ownerOf, STEPS_PASSED, tagOf } from '../../../view-model/claims.ts'

/** How far a conditional write has come. */
export interface Progress {
  /** Of its four steps; −1 before its server has the request. */
  passed: number
  /** Why the next step failed. */
  failure: string | null
  round: number | null
  /** The value of an earlier vote that the promises reported, and that must be saved first. */
  earlier?: { text: string; isSaved: boolean } | undefined
}

export function progressOf({ servers }: PaxosView, claim: Claim, flights: readonly Flying[]): Progress | null {
  const { id, column, what, outcome } = claim
  if (what.type !== 'cas') return null
  const { rounds = [], answered = [], id: server } = servers[column] ?? {}
  const isAnswered = outcome !== null || flights.some(({ type, to }) => type === 'Answer' && to === id)
  const own = (isAnswered ? answered : rounds).find(({ client }) => client === id)
  const round = own ? roundIn(own.ballot) : null
  const common = { round, earlier: earlierOf(own) }
  if (outcome?.type === 'applied') return { passed: 4, failure: null, ...common }
  // A failed check still takes a vote, on an update that changes nothing.
  if (outcome?.type === 'notApplied' || own?.changesNothing) return { passed: 1, failure: 'Not free', ...common }
  if (own === undefined) return { passed: -1, failure: null, round }
  const passed = own.isForeign ? 1 : STEPS_PASSED[own.phase]
  if (outcome !== null) return { passed, failure: 'No answer', ...common }
  return { passed, failure: own.isWaiting || isRefused(flights, server) ? 'Refused' : null, ...common }
}

const earlierOf = (round: RoundView | undefined): Progress['earlier'] =>
  round?.adopted?.value == null ? undefined : { text: ownerOf(round.adopted.value).text, isSaved: !round.isForeign }

export const isRefused = (flights: readonly Flying[], server: string | undefined): boolean =>
  flights.some(({ type, to }) => type === 'KeyReject' && to === server)

interface Words {
  says: string
  mood: Mood
}

/** What a client says about its request. */
export function wordsOf(view: PaxosView, claim: Claim, flights: readonly Flying[]): Words {
  const { id, column, what, key, outcome, isPerson } = claim
  if (isOverturned(view, claim)) return { says: 'But I was told that it is free!', mood: 'worried' }
  if (outcome?.type === 'read' && tagOf(view, key).kind === 'username')
    return { says: outcome.value === null ? 'It is free.' : `${ownerOf(outcome.value).text} has it.`, mood: 'happy' }
  if (outcome !== null) return resultOf(claim, outcome)
  const server = view.servers[column]
  const round = server?.rounds.find(({ client }) => client === id)
  if (server?.status === 'down') return { says: 'My server crashed!', mood: 'worried' }
  if (round !== undefined && (round.isWaiting || isRefused(flights, server?.id)))
    return { says: 'I must try again.', mood: 'worried' }
  if (round?.isForeign) return { says: `${ownerOf(round.adopted?.value ?? '').text} goes first.`, mood: 'worried' }
  if (what.type === 'serialRead' && tagOf(view, key).kind === 'username')
    return { says: `Who has “${key}”?`, mood: 'calm' }
  return { says: isPerson ? `I want “${key}”!` : operationText(what), mood: 'calm' }
}

function resultOf({ what, isPerson }: Claim, outcome: Outcome): Words {
  const { text, verdict } = outcomeText(outcome)
  if (outcome.type === 'unknown') return { says: 'Did it work? That is unknown.', mood: 'worried' }
  if (outcome.type === 'notApplied')
    return { says: isPerson ? `Taken by ${ownerOf(outcome.value ?? '').text}.` : text, mood: 'calm' }
  if (verdict !== 'ok') return { says: `${operationText(what)}: ${text}`, mood: 'worried' }
  if (outcome.type === 'read') return { says: `I read ${text}.`, mood: 'happy' }
  return { says: isPerson ? 'It’s mine!' : `${operationText(what)}: ${text}`, mood: 'happy' }
}
