import { useMemo } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { Operation } from '../../../../check/operation.ts'
import { linearizationPoints } from '../../../../check/linearizability/points.ts'
import type { Mark } from './HistoryBar.tsx'
import type { Judged } from '../judge-client.ts'
import type { DrawnHistory } from './track.ts'

/** Marks each operation's linearization point, and the operations that have none. */
export function useMarks(
  { bars }: DrawnHistory,
  judged: Judged | null,
  ordered: boolean,
  end: Micros,
): Map<number, Mark> {
  return useMemo(() => {
    const marks = new Map<number, Mark>()
    if (judged === null) return marks
    const { partitions } = judged.found
    for (const part of partitions)
      if (part.verdict === 'illegal') marks.set(part.stuck, { point: null, rank: null, stuck: true })
    if (!ordered) return marks
    const drawn = asDrawn(bars, judged)
    for (const part of partitions) {
      const order = part.verdict === 'ok' ? part.order : part.longest
      const points = linearizationPoints(drawn, order, end)
      for (const [rank, place] of order.entries())
        marks.set(place, { point: points.get(place) ?? null, rank: rank + 1, stuck: false })
    }
    return marks
  }, [bars, judged, ordered, end])
}

/** The checked operations, with the times at which they are drawn. */
function asDrawn(bars: DrawnHistory['bars'], { operations }: Judged): Operation[] {
  const drawn = operations.map((operation) => ({ ...operation }))
  for (const { place, call, end } of bars) {
    const operation = place === null ? undefined : drawn[place]
    if (operation === undefined) continue
    operation.call = call
    operation.return = operation.return === null ? null : (end ?? operation.return)
  }
  return drawn
}
