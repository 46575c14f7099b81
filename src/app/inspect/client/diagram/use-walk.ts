import { useMemo } from 'react'
import { FEW } from './piles.ts'
import type { Bar } from './track.ts'
import type { useSpan } from './use-span.ts'

/** Steps through operations in call order and scrolls each into view. A step past the end returns null. */
export function useWalk(
  bars: readonly Bar[],
  { span, show, around }: Pick<ReturnType<typeof useSpan>, 'span' | 'show' | 'around'>,
  onChoose: (bar: Bar) => void,
): (from: Bar, by: number) => Bar | null {
  const order = useMemo(() => bars.toSorted((x, y) => x.call - y.call), [bars])
  return (from, by) => {
    const next = order[order.findIndex(({ id }) => id === from.id) + by] ?? null
    if (next === null) return null
    const end = next.end ?? next.call
    // Among many it would be lost in a pile.
    const isNarrow = order.length > FEW && end - next.call < (span.to - span.from) / 100
    if (isNarrow) around(next.call, end, 10)
    else show(next.call, end)
    onChoose(next)
    return next
  }
}
