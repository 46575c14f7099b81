import type { Inputs, ProcessId } from '../../../kit/index.ts'
import type { RingConfig } from '../protocol/config.ts'
import { placeOfPosition, positionOf } from '../protocol/store/positions.ts'
import { type Member, presentCircle, tokensFor } from '../protocol/store/view.ts'
import { sharesOf, viewCircle } from './circle-view.ts'
import type { CircleView, RingLabView } from './view-types.ts'

/** Up to this many tokens, each is labelled with its position. */
export const MOST_NUMBERED = 12

/** The servers' shares. Between labelled tokens, they are the differences of the whole positions. */
export function shownShares(circle: CircleView, servers: number, size: number): number[] {
  if (circle.at.length > MOST_NUMBERED) return sharesOf(circle, servers)
  return sharesOf({ ...circle, at: circle.at.map((at) => placeOfPosition(positionOf(at, size), size)) }, servers)
}

export const hashedPlace = (id: ProcessId, config: RingConfig): number =>
  tokensFor(id, { ...config, tokens: 1 })[0] ?? 0

/** The input `plainPlaces`, which outlasts virtual nodes: the places of the servers that stood away from their hashes. */
export const notePlaces = ({ servers }: RingLabView, config: RingConfig, inputs: Inputs): string =>
  config.tokens === 1
    ? servers.map(({ id, token }) => (token === hashedPlace(id, config) ? '' : token)).join()
    : (inputs['plainPlaces'] ?? '')

/** A server's noted place, or else its hash. */
export function plainPlace(id: ProcessId, { servers }: RingLabView, config: RingConfig, noted = ''): number {
  const text = noted.split(',')[servers.findIndex((one) => one.id === id)] ?? ''
  return /^\d+$/.test(text) ? Number(text) : hashedPlace(id, config)
}

/** The servers of a circle, with one position each. */
export function plainCircle({ owner }: CircleView, view: RingLabView, config: RingConfig, noted?: string): CircleView {
  const ids = view.servers.map(({ id }) => id)
  const present = new Set(owner)
  const members = ids
    .filter((_, i) => present.has(i))
    .map((id): [ProcessId, Member] => [
      id,
      { tokens: [plainPlace(id, view, config, noted)], status: 'normal', rack: null, version: 1 },
    ])
  return viewCircle(presentCircle(Object.fromEntries(members)), ids)
}
