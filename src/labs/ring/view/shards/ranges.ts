import { rangeOf, rankOf } from '../../protocol/placement.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import type { EndedRequest, RingLabView } from '../../view-model/view-types.ts'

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

/** The latest requests, as these ranges would share them. */
export const requestsUnder = ({ recent, servers }: RingLabView, ranges: readonly number[]): EndedRequest[] =>
  recent.map((one) => {
    if (one.key === null) return one
    const owner = servers[ranges[rankOf(one.key)] ?? 0]?.id ?? ''
    return one.servers.length === 0 ? { ...one, missed: owner } : { ...one, servers: [owner] }
  })

/** The stored keys and the shop's customers, in order. */
export const namesOf = ({ keys, customers }: RingLabView): string[] =>
  [...new Set([...customers, ...keys.map(({ key }) => key)])].toSorted()

/** The names that belong to each server. */
export function namesByServer(view: RingLabView, ranges: readonly number[] | null): string[][] {
  const names = namesOf(view)
  const stored = new Map(view.keys.map(({ key, owners }) => [key, owners]))
  const ownersOf = (name: string) => stored.get(name) ?? [view.customerOwners[view.customers.indexOf(name)]]
  return view.servers.map(({ id }, i) =>
    names.filter((name) =>
      ranges ? ranges[rankOf(name)] === i : view.layout !== 'ring' || ownersOf(name).includes(id),
    ),
  )
}

/** A server's letters from `first` on, as `G–M`. */
export function rangeText(ranges: readonly number[], owner: number, first: number): string {
  const ends = [ranges.indexOf(owner, first), ranges.lastIndexOf(owner)]
  return [...new Set(ends)].map((i) => LETTERS[i]?.toUpperCase()).join('–')
}
