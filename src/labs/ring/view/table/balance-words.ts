import { plural, who } from '../../../../kit/index.ts'
import { type Balance, type Load, takenBy } from '../../view-model/table/balance.ts'

/** From long to short. The second balance is only a comparison. */
export function balanceTitles({ tokens }: Balance, index: number): string[] {
  if (index > 0) return ['With one position each, it would be', 'If each had one position', 'With one position']
  if (tokens === null) return ['On this ring']
  const count = tokens === 1 ? 'one position' : `${tokens} virtual nodes`
  return [`With ${count} each`, `With ${count}`, count]
}

/** `+72` or `−40`; empty if the number is the same. */
export function changeText(load: Load): string {
  const change = takenBy(load) - load.gave
  return change === 0 ? '' : `${change > 0 ? '+' : '−'}${Math.abs(change)}`
}

/** The keys of the server that left, or all that move; null if none does. */
export function movesText({ loads }: Balance, index: number): string | null {
  const leaver = loads.find(({ isMember, gave }) => !isMember && gave > 0)
  if (leaver)
    return index > 0
      ? `${who(leaver.id)} would give ${leaver.gave}`
      : `${who(leaver.id)} had ${plural(leaver.gave, 'key')}`
  const moved = loads.reduce((sum, { gave }) => sum + gave, 0)
  return moved === 0 ? null : plural(moved, 'key moves', 'keys move')
}
