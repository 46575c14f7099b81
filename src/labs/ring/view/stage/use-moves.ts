import { useState } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { ownerAt } from '../arcs.ts'

/** The former first owner of each key that has just moved. */
export interface Moves extends ReadonlyMap<string, string> {
  /** The number of tokens before the change. */
  before: number
}

const NONE: Moves = Object.assign(new Map(), { before: 0 })

/** The keys that the latest change of the ring has moved, until the next request or a step back in time. */
export function useMoves(view: RingLabView, at: Micros): Moves {
  const { circle, servers, keys, requests } = view
  const [seen, setSeen] = useState({ circle, servers, at, moves: NONE })
  if (circle?.digest !== seen.circle?.digest) {
    const before = circle !== null && at > seen.at ? seen.circle : null
    const moved = keys.flatMap(({ key, place, owners }) => {
      const from = before === null ? undefined : seen.servers[ownerAt(before, place)]?.id
      return from === undefined || from === owners[0] ? [] : [[key, from] as const]
    })
    setSeen({ circle, servers, at, moves: Object.assign(new Map(moved), { before: before?.at.length ?? 0 }) })
  } else if (seen.moves.size > 0 && (requests.length > 0 || at < seen.at)) setSeen({ ...seen, moves: NONE })
  return seen.moves
}
