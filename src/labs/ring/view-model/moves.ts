import type { ProcessId } from '../../../kit/index.ts'
import type { CircleView, RingLabView } from './view-types.ts'
import { ownerAt } from './circle-view.ts'
import { hashAt } from '../protocol/store/positions.ts'

export interface Move {
  key: string
  from: ProcessId
  to: ProcessId
}

/** The keys whose first owner a change of the ring alters, under both rules. Null where a rule does not apply. */
export interface Moves {
  type: 'join' | 'leave' | 'move'
  server: ProcessId
  onRing: readonly Move[] | null
  byRemainder: readonly Move[] | null
}

/** A token on its way to another place. */
export interface TokenDrag {
  server: ProcessId
  token: number
  to: number
}

/** The moves of the drag in progress, or else of the latest change. A server still joining is compared with the ring without it. */
export function movesOf(view: RingLabView, circle: CircleView | null, drag: TokenDrag | null): Moves | null {
  const isNewcomer =
    view.change?.type === 'join' &&
    view.change.server === drag?.server &&
    view.servers.some(({ id, member }) => id === drag.server && member === 'joining')
  const dragged = drag && { type: 'move' as const, server: drag.server, circle: view.coming, before: [], after: [] }
  const change = isNewcomer ? view.change : (dragged ?? view.change)
  if (change === null) return null
  const { type, server, circle: former, before, after } = change
  const under = (owners: (place: number) => (ProcessId | undefined)[]) =>
    view.keys.flatMap(({ key, place }) => {
      const [from, to] = owners(place)
      return from && to && from !== to ? [{ key, from, to }] : []
    })
  return {
    type,
    server,
    onRing: former && circle && under((place) => [former, circle].map((one) => view.servers[ownerAt(one, place)]?.id)),
    byRemainder:
      type === 'move'
        ? null
        : under((place) => [before, after].map((ids) => ids[hashAt(place, view.givenSize) % ids.length])),
  }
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
