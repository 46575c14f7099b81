import type { ProcessId, WorldView } from '../../../../kit/index.ts'
import { divide } from '../../../../ui/index.ts'

/** Whether the link is cut in at least one direction. */
export const isCut = ({ cuts }: Pick<WorldView, 'cuts'>, a: ProcessId | null, b: ProcessId | null): boolean =>
  cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a))

/** The servers outside the largest side of a cut. If no side is cut off whole, those with a cut link. */
export function cutOff({ cuts, processes }: Pick<WorldView, 'cuts' | 'processes'>): readonly ProcessId[] {
  if (cuts.length === 0) return []
  const servers = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const { groups, pairs } = divide(servers, cuts)
  if (groups.length < 2) return [...new Set(pairs.flatMap(({ a, b }) => [a, b]))]
  return groups
    .toSorted((a, b) => b.length - a.length)
    .slice(1)
    .flat()
}
