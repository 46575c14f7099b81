import { group } from 'd3'
import { rangeOf, rankOf } from '../../protocol/placement.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import type { RingLabView } from '../../view-model/view-types.ts'

export interface Load {
  reads: number
  writes: number
}

/** The letters at which the second and later ranges begin, as indices into `LETTERS`. */
export const boundariesOf = (ranges: readonly number[]): number[] =>
  ranges.flatMap((owner, i) => (i > 0 && owner !== ranges[i - 1] ? [i] : []))

export const splitText = (boundaries: readonly number[]): string => boundaries.map((i) => LETTERS[i]).join(' ')

export const rangesFor = (boundaries: readonly number[], servers: number): number[] =>
  Array.from(LETTERS, (letter) => rangeOf(letter, servers, splitText(boundaries)))

/** Moves one boundary. It pushes its neighbours along, and every range keeps a letter from `first` on. */
export function moved(boundaries: readonly number[], index: number, to: number, first: number): number[] {
  const place = Math.max(first + index + 1, Math.min(LETTERS.length - boundaries.length + index, to))
  return boundaries.map((one, i) => (i === index ? place : (i < index ? Math.min : Math.max)(one, place + i - index)))
}

/** The requests sent so far, as these ranges would share them. */
export function loadsUnder({ sent, servers }: RingLabView, ranges: readonly number[]): Load[] {
  const loads = servers.map(() => ({ reads: 0, writes: 0 }))
  for (const [i, { reads, writes }] of sent.entries()) {
    const load = loads[ranges[i] ?? 0]
    if (load === undefined) continue
    load.reads += reads
    load.writes += writes
  }
  return loads
}

/** The stored keys and the shop's customers, by their first letter. */
export const namesByLetter = ({ keys, customers }: RingLabView): Map<number, string[]> =>
  group([...new Set([...customers, ...keys.map(({ key }) => key)])].toSorted(), rankOf)
