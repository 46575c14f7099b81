import type { Seen } from '../../../kit/index.ts'
import { valueIn } from '../protocol/stamps.ts'
import type { Cost, GossipView, RumourView, Write } from './view-types.ts'
import { numbered } from './words.ts'

/** The ledger's lost writes. One that a server still knows was beaten by a higher timestamp. */
export function lossesIn(
  past: Pick<Seen, 'ledger'> | undefined,
  rumours: readonly RumourView[],
  costs: readonly [string, Cost][],
): GossipView['lostWrites'] {
  return (past?.ledger?.().lostWrites() ?? []).map(({ write, at: lostAt }) => {
    const data = write?.data as Write
    const { rumour } = data
    const name = numbered(valueIn(rumour), rumours.filter(({ text }) => text === valueIn(rumour)).length)
    const isBeaten = rumours.some(({ id }) => id === rumour)
    return { ...data, name, lostAt, isBeaten, wasSent: costs.some(([id]) => id === rumour) }
  })
}
