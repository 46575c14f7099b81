import type { ProcessId, Situation, SuggestionContext, ToldEvent, WorldView } from '../../../../kit/index.ts'
import { oneWay } from '../../view-model/reach.ts'
import { entryText } from '../labels.ts'

/** A situation before the usual suggestions are added. */
export type Told = Omit<Situation, 'suggestions'> & Partial<Pick<Situation, 'suggestions'>>

const LONGEST = 100
const LONGEST_ENTRY = 24

/** The first sentence, and the second if the headline has room for it. */
export const joined = (first: string, second: string | undefined): string =>
  second === undefined || first.length + second.length >= LONGEST ? first : `${first} ${second}`

/** An entry or a request within a sentence: `x = 5`, `read of x`. */
export function named(command: string): string {
  const text = entryText(command).replace(/^(read|delete) /, '$1 of ')
  return text.length > LONGEST_ENTRY ? `${text.slice(0, LONGEST_ENTRY - 1)}…` : text
}

/** The first leader since the user's last action that has given way to a higher term, and who brought that term. */
export const deposal = ({ events, actedAt, last }: SuggestionContext): ToldEvent | undefined =>
  last && events.find(({ at, fact }) => at >= actedAt && fact === 'deposed')

export const deposalText = ({ about: [old, by] }: ToldEvent): string =>
  `${old} saw ${by}’s higher term and stepped down.`

/** A cut in one direction between a server and the leader, as a clause. */
export function oneWayText(world: WorldView, id: ProcessId, leader: ProcessId): string | null {
  const way = oneWay(world, id, leader)
  return (
    way &&
    (way === 'hears' ? `${id} hears ${leader}, but cannot be heard` : `${id} can send to ${leader}, but cannot hear it`)
  )
}
