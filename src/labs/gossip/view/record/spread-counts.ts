import { bisectRight, range } from 'd3'
import type { Flying, Micros, ProcessId } from '../../../../kit/index.ts'
import { updatesIn } from '../../narration/payload.ts'
import type { SpreadView } from '../../view-model/view-types.ts'
import { durationOf } from '../../view-model/words.ts'

/** How many servers knew at the start and after each finished round. A spread that is stuck ends soon after. */
export function countsByRound(spread: SpreadView, round: Micros, now: Micros): number[] {
  const start = spread.at[0] ?? 0
  const took = Math.ceil(durationOf(spread) / round)
  const last = spread.at.length < spread.of ? Math.min(took + 3, Math.floor((now - start) / round)) : took
  return range(last + 1).map((i) => bisectRight(spread.at, start + i * round))
}

/** The pushes and pulls in flight. Only the first call that brings a server the rumour is useful. */
export function callsOf(flights: readonly Flying[], knowing: readonly ProcessId[]) {
  const told = new Set(knowing)
  return flights
    .filter(({ type }) => type === 'Rumours')
    .map((flight) => {
      const { id, from, to } = flight
      const [teller, listener] = updatesIn(flight).length > 0 ? [from, to] : [to, from]
      const isUseful = knowing.includes(teller) && !told.has(listener)
      if (isUseful) told.add(listener)
      return { id, from, to, isUseful }
    })
}
