import type { FirstValue } from '../linearizability/first-value.ts'
import type { ModelName } from '../models.ts'
import type { Operation } from '../operation.ts'

/** An imported history. In an event log, line order defines time order. */
export interface ForeignHistory {
  operations: Operation[]
  /** Operations that definitely did not take effect. */
  failed: Operation[]
  /** For each operation the line of its call. */
  lines: number[]
  /** For each operation the line of its end; null where it has none. */
  ends: (number | null)[]
  /** For each operation its times in microseconds since the first, for drawing; null where the file gives none. */
  times: { call: number; return: number | null }[] | null
  /** The model that fits the operations. */
  suggested: ModelName
  /** The value that clients see before anybody writes. `assumedOf` says whether it counts as the first one. */
  first: FirstValue | null
}

/** Names operations by their call and return lines, or by number if several share a line. */
export function placeNames({ lines, ends }: Pick<ForeignHistory, 'lines' | 'ends'>): (place: number) => string {
  const isLineEach = lines.every((line, i) => i === 0 || line > (lines[i - 1] as number))
  return (place) => {
    if (!isLineEach) return `operation ${place + 1}`
    const end = ends[place]
    return end === null || end === lines[place] ? `line ${lines[place]}` : `lines ${lines[place]}–${end}`
  }
}
