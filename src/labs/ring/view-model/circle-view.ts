import { firstWhere, mix, type ProcessId } from '../../../kit/index.ts'
import type { RingConfig } from '../protocol/config.ts'
import { rangeOf } from '../protocol/placement.ts'
import type { Circle } from '../protocol/store/view.ts'
import type { CircleView, KeyView, RingLabView } from './view-types.ts'

/** The tokens used for lookups, with owners as indices into `ids`. */
export function viewCircle(circle: Circle, ids: readonly ProcessId[]): CircleView {
  const names = ids.join()
  const known = byCircle.get(circle)
  if (known?.names === names) return known.view
  const { points, servers } = circle
  const place = new Map(ids.map((id, i) => [id, i]))
  const index = servers.map(({ name }) => place.get(name) ?? 0)
  const owner = points.owner.map((i) => index[i] as number)
  let digest = ids.length
  for (let i = 0; i < points.length; i++) digest = mix(mix(digest, points.at[i] as number), owner[i] as number)
  const view = { at: points.at, owner, digest }
  byCircle.set(circle, { names, view })
  return view
}

/** Memoizes a pure function, so it cannot affect a run. */
const byCircle = new WeakMap<Circle, { names: string; view: CircleView }>()

/** The owner of each of the 36 letters and digits in the `ranges` layout; otherwise null. */
export function viewRanges({ layout, splitAt }: RingConfig, servers: number): readonly number[] | null {
  if (layout !== 'ranges') return null
  return Array.from(LETTERS, (letter) => rangeOf(letter, servers, splitAt))
}

export const LETTERS = '0123456789abcdefghijklmnopqrstuvwxyz'

/** Each server's share of the circle. */
export function sharesOf({ at, owner }: Record<'at' | 'owner', ArrayLike<number>>, servers: number): number[] {
  const shares = Array.from({ length: servers }, () => 0)
  for (let i = 0; i < at.length; i++) {
    const before = i === 0 ? (at[at.length - 1] as number) - CIRCLE : (at[i - 1] as number)
    const whose = owner[i] as number
    shares[whose] = (shares[whose] ?? 0) + ((at[i] as number) - before) / CIRCLE
  }
  return shares
}

const CIRCLE = 4294967296

/** The index of the first token at or after a position, wrapping around. */
export function tokenAt({ at }: CircleView, place: number): number {
  const next = firstWhere(0, at.length, (i) => (at[i] as number) >= place)
  return next === at.length ? 0 : next
}

/** The owner of a position, as an index into the view's servers. */
export const ownerAt = (circle: CircleView, place: number): number => circle.owner[tokenAt(circle, place)] as number

/** The place of the token that gives a key its last owner. */
export function endOfWalk({ place, owners }: KeyView, circle: CircleView, { servers }: RingLabView): number {
  const first = tokenAt(circle, place)
  const wanted = new Set(owners)
  for (let step = 0; step < circle.at.length; step++) {
    const index = (first + step) % circle.at.length
    wanted.delete(servers[circle.owner[index] ?? 0]?.id ?? '')
    if (wanted.size === 0) return circle.at[index] ?? place
  }
  return place
}

/** The servers that give arcs to this one between two circles, or take arcs from it, by index. */
export function partnersOf(index: number, before: CircleView, after: CircleView): number[] {
  const pairs = [before, after].flatMap(({ at, owner }) =>
    Array.from(
      at.filter((_, i) => owner[i] === index),
      (place) => [ownerAt(before, place), ownerAt(after, place)],
    ),
  )
  return [...new Set(pairs.flat())].filter((other) => other !== index).toSorted((a, b) => a - b)
}
