import type { ProcessId, WorldView } from '../../../../kit/index.ts'
import { oneWay } from '../../view-model/reach.ts'
import { entryText } from '../labels.ts'

export const TERMS = 'A server that hears of a higher term adopts it, and a leader then steps down.'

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

/** A cut in one direction between a server and the leader, as a clause. */
export function oneWayText(world: WorldView, id: ProcessId, leader: ProcessId): string | null {
  const way = oneWay(world, id, leader)
  return (
    way &&
    (way === 'hears' ? `${id} hears ${leader}, but cannot be heard` : `${id} can send to ${leader}, but cannot hear it`)
  )
}
