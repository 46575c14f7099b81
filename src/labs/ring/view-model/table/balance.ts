import type { ProcessId } from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { keyPlace } from '../../protocol/placement.ts'
import { ownerAt } from '../circle-view.ts'
import { plainCircle, shownShares } from '../shares.ts'
import type { CircleView, RingLabView } from '../view-types.ts'

export const SAMPLE = Array.from({ length: 1000 }, (_, i) => `key-${i}`)

/** One server's part of the sample, as first owner. */
export interface Load {
  id: ProcessId
  /** Its index among all servers. */
  index: number
  isMember: boolean
  share: number
  keys: number
  /** The keys that the change has brought, by the index of their former owner. */
  took: readonly { from: number; keys: number }[]
  gave: number
}

export interface Balance {
  /** The positions of each server; null if their numbers differ. */
  tokens: number | null
  loads: readonly Load[]
}

/** The ring before and after a change. Without one, they are the same. */
export type Rings = readonly [before: CircleView, after: CircleView]

/** Where the sample would go on this ring and, if it has hashed virtual nodes, with one position each. */
export function balancesOf(rings: Rings, view: RingLabView, config: RingConfig, noted?: string): Balance[] {
  const places = SAMPLE.map((key) => keyPlace(config, key))
  const plain = (circle: CircleView) => plainCircle(circle, view, config, noted)
  const compared: Rings[] =
    config.tokens > 1 && view.givenSize === undefined ? [[plain(rings[0]), plain(rings[1])]] : []
  return [rings, ...compared].map((pair) => balanceOf(pair, places, view))
}

function balanceOf([before, after]: Rings, places: readonly number[], { servers, size }: RingLabView): Balance {
  const moves = places.map((place) => ({ from: ownerAt(before, place), to: ownerAt(after, place) }))
  const shares = shownShares(after, servers.length, size)
  const positions = servers.map(() => 0)
  for (const owner of after.owner) positions[owner] = (positions[owner] ?? 0) + 1
  const loads = servers.map(({ id }, index) => {
    const sources = moves.filter(({ to }) => to === index).map(({ from }) => from)
    const givers = [...new Set(sources)].filter((from) => from !== index).toSorted((a, b) => a - b)
    return {
      id,
      index,
      isMember: positions[index] !== 0,
      share: shares[index] ?? 0,
      keys: sources.length,
      took: givers.map((from) => ({ from, keys: sources.filter((one) => one === from).length })),
      gave: moves.filter(({ from, to }) => from === index && to !== index).length,
    }
  })
  const [tokens = null, other] = new Set(positions.filter(Boolean))
  return { tokens: other === undefined ? tokens : null, loads }
}

export const takenBy = ({ took }: Load): number => took.reduce((sum, { keys }) => sum + keys, 0)
