import type { AnyClaim } from '../../../features/cause/reasons.ts'
import type { Claims } from './claims.ts'
import type { Spot } from './task.ts'

/** How often in a row a server has made a decision of this one's series. Null if the record was not searched that far. */
export function timesInARow(claims: Claims, { series }: AnyClaim, { on, seq, turn }: Spot): number | null {
  if (series === undefined || turn === null) return null
  const { record } = claims
  const from = record.lastCommand(seq, ({ type }) => type !== 'invoke')?.seq ?? 0
  if (!record.isSearchedWhole(from, seq)) return null
  const own = record.turns(from, seq).flatMap((one) => (one.process === on ? claims.of(one) : []))
  return own.length - 1 - own.findLastIndex(({ claim }) => claim.series !== series)
}
