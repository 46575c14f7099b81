import { formatDuration, type Micros, who } from '../../../../kit/index.ts'

interface Piece {
  from: Micros
  length: Micros
  /** The longest wording comes first. */
  text: readonly string[]
  isWasted?: boolean
}

/** Splits an answered request at its retry or, given the `trip` from n1 to n2, into its four trips. */
export function piecesOf(taken: Micros, answered: boolean, trip: Micros | null, retry: Micros): Piece[] {
  if (answered && taken > retry)
    return [
      { from: 0, length: retry, text: [`no answer for ${formatDuration(retry)}`, 'no answer'], isWasted: true },
      { from: retry, length: taken - retry, text: ['retry'] },
    ]
  if (!answered || trip === null || taken <= 2 * trip) return [{ from: 0, length: taken, text: [] }]
  const near = taken / 2 - trip
  const client = who('c1')
  return [
    { from: 0, length: near, text: [`${client} → n1`, '→n1'] },
    { from: near, length: trip, text: ['n1 → n2', '→n2'] },
    { from: near + trip, length: trip, text: ['n2 → n1', '→n1'] },
    { from: taken - near, length: near, text: [`n1 → ${client}`, `→${client}`] },
  ]
}
