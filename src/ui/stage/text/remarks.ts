import type { Micros } from '../../../base/units.ts'
import type { ProcessId } from '../../../kernel/types.ts'

/** From the most important. `subject` is what the headline tells, and a `detail` shows only on pointing. */
const RANKS = ['loss', 'subject', 'fault', 'state', 'detail'] as const

/** Words that a lab could put on its stage. The lab adds what it needs to draw them. */
export interface Remark {
  rank: (typeof RANKS)[number]
  /** The server that it stands beside. */
  beside?: ProcessId | undefined
  /** A sentence, where a tag has a word or two. Words that stand beside no server always count as a callout. */
  isCallout?: boolean | undefined
  /** When it happened, if it tells an event and not a state. */
  happenedAt?: Micros | undefined
}

/**
 * The remarks to draw, the most important first: one beside each server, and one callout in all. Of equal ranks, the
 * first wins. Events from before `actedAt` are left out, except a loss. The other remarks of the `pointed` server come
 * last, so that placing them moves nothing.
 */
export function chooseRemarks<R extends Remark>(all: readonly R[], pointed: ProcessId | null, actedAt: Micros): R[] {
  const current = RANKS.flatMap((rank) =>
    all.filter((one) => one.rank === rank && (rank === 'loss' || (one.happenedAt ?? actedAt) >= actedAt)),
  )
  // The callout's place is `undefined`.
  const taken = new Set<ProcessId | undefined>()
  const shown = current.filter(({ rank, beside, isCallout }) => {
    const places = isCallout ? [beside, undefined] : [beside]
    if (rank === 'detail' || places.some((place) => taken.has(place))) return false
    for (const place of places) taken.add(place)
    return true
  })
  return [...shown, ...current.filter((one) => one.beside === pointed && !shown.includes(one))]
}
