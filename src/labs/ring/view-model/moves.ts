import type { ProcessId } from '../../../kit/index.ts'
import type { CircleView, RingLabView } from './view-types.ts'
import { ownerAt } from './circle-view.ts'
import { hashAt } from '../protocol/store/positions.ts'

export interface Move {
  key: string
  from: ProcessId
  to: ProcessId
}

/** The keys whose first owner a change of the ring alters under modulo placement. */
export interface Moves {
  type: 'join' | 'leave' | 'move'
  server: ProcessId
  byRemainder: readonly Move[]
}

/** A token on its way to another place. */
export interface TokenDrag {
  server: ProcessId
  token: number
  to: number
}

const movesUnder = ({ keys }: RingLabView, owners: (place: number) => (ProcessId | undefined)[]): Move[] =>
  keys.flatMap(({ key, place }) => {
    const [from, to] = owners(place)
    return from && to && from !== to ? [{ key, from, to }] : []
  })

export function moduloMoves(view: RingLabView): Moves | null {
  if (view.change === null) return null
  const { type, server, before, after } = view.change
  const owners = (place: number) => [before, after].map((ids) => ids[hashAt(place, view.givenSize) % ids.length])
  return { type, server, byRemainder: movesUnder(view, owners) }
}

/** The moves of the drag in progress. A server still joining is compared with the ring without it. */
export function dragMoves(view: RingLabView, circle: CircleView, { server }: TokenDrag): Move[] | null {
  const { change, servers, coming } = view
  const isJoining = servers.some(({ id, member }) => id === server && member === 'joining')
  const former = isJoining && change?.type === 'join' && change.server === server ? change.circle : coming
  return former && movesUnder(view, (place) => [former, circle].map((one) => servers[ownerAt(one, place)]?.id))
}

/** The circle with one token somewhere else. */
export function withToken({ at, owner, digest }: CircleView, { token, to }: TokenDrag): CircleView {
  const tokens = Array.from(at, (place, i) => ({ place: place === token ? to : place, owner: owner[i] as number }))
  tokens.sort((a, b) => a.place - b.place)
  return {
    at: Uint32Array.from(tokens, ({ place }) => place),
    owner: Uint16Array.from(tokens, (one) => one.owner),
    digest: digest ^ to,
  }
}
