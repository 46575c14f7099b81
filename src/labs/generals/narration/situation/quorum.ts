import {
  type Headline,
  headlines,
  listOf,
  obstacle,
  type ProcessId,
  repairs,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import { followedClient } from '../../view-model/followed.ts'
import type { GeneralsView, LogView, PersonView } from '../../view-model/view-types.ts'
import { short } from '../labels.ts'
import { absences, they } from './words.ts'

/** These traitors never send a vote that counts. */
export const isMute = ({ traitor }: PersonView): boolean => traitor === 'silent' || traitor === 'flip'

/** The replicas among these that can form a quorum with each other. */
export function coreOf(people: readonly PersonView[], quorum: number, { world }: SuggestionContext): ProcessId[] {
  const ids = people.flatMap(({ id, role }) => (role === 'replica' ? id : []))
  const core = ids.filter((id) => ids.filter((other) => obstacle(world, id, other) === null).length >= quorum)
  return core.length >= quorum ? core : []
}

export const moreReplicas = ({ replicas: { length } }: LogView) =>
  length < 11 && { control: `servers=${length + 3}`, label: `Start again with ${length + 3}` }

export function noQuorum(
  { people }: GeneralsView,
  log: LogView,
  { world, actedAt, last }: SuggestionContext,
): Headline {
  const { quorum } = log
  const replicas = people.filter(({ role }) => role === 'replica')
  const up = replicas.filter(({ status }) => status === 'up')
  const mute = up.filter(isMute).map(({ id }) => id)
  const voters = up.filter((one) => !isMute(one)).map(({ id }) => id)
  const groups = voters.map((id) => voters.filter((other) => obstacle(world, id, other) === null))
  const [largest = []] = groups.toSorted((a, b) => b.length - a.length)
  const isHopeless = replicas.filter((one) => !isMute(one)).length < quorum
  const causes = listOf([
    ...absences(replicas.filter(({ status }) => status !== 'up')),
    ...(mute.length > 0 ? [`${they(mute, 'sends', 'send')} no true votes`] : []),
    ...(largest.length < voters.length ? [`the cut leaves at most ${largest.length} together`] : []),
  ])
  const client = followedClient(log)
  // An earlier request may have its votes already.
  const isNew = last?.type === 'invoke' && client?.since === actedAt
  const lead =
    isNew && client.waitsFor ? `${who(client.id)}’s “${short(client.waitsFor)}” waits for` : 'A new request needs'
  const isTangled = largest.length >= quorum
  const full = `${lead} ${quorum} votes, but ${causes}.`
  return headlines.stuck(
    isTangled || full.length > 100 ? `${lead} ${quorum} voters that reach each other, and there are too few.` : full,
    `${isTangled ? `The cuts leave no ${quorum} replicas that all reach each other` : `Too few of the ${replicas.length} replicas can vote: ${causes}`}. A new primary would not help, because a view change also takes ${quorum}.\nWith fewer, two groups could agree on different requests, so PBFT stops instead.`,
    { isCertain: true, isHopeless, suggestions: [...(isHopeless ? [] : repairs(world)), moreReplicas(log)] },
  )
}
