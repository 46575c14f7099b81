import { type Box, clamp } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'

/** The indexes in view. Plain data, so that marks can be memoised by value. */
export interface Columns {
  first: number
  last: number
  x: number
  step: number
  /** The lowest and the highest index that `first` can be. */
  range: readonly [number, number]
}

const NARROWEST = 23
const WIDEST = 170

/** All indexes if they fit. Otherwise those that the user has chosen, or those of a repair, or the last ones. */
export function columnsOf(
  { servers, lastIndex, isGiven }: RaftView,
  { x, width }: Box,
  chosen: number | null,
  [narrowest, widest] = [2 * NARROWEST, WIDEST],
): Columns {
  const starts = servers.map(
    ({ recent, snapshot }) => (recent[0]?.index ?? lastIndex + 1) - (snapshot?.compactedTo ? 5 : 0),
  )
  const lowest = Math.max(1, Math.min(...starts))
  const end = lastIndex + 1
  const most = Math.floor(width / (isGiven ? NARROWEST : narrowest))
  const count = Math.min(most, Math.max(4, Math.ceil(width / widest), end - lowest + 1))
  const highest = Math.max(lowest, end - count + 1)
  const refused = servers.flatMap(({ decided }) => (decided?.type === 'mismatch' ? decided.prevLogIndex - 2 : []))
  const first = clamp(chosen ?? Math.min(highest, ...refused), lowest, highest)
  return { first, last: first + count - 1, x, step: width / count, range: [lowest, highest] }
}

/** The middle of an index's column. An index out of view is at the edge. */
export const xOf = ({ first, last, x, step }: Columns, index: number): number =>
  x + clamp(index - first + 0.5, 0, last - first + 1) * step

export const isInView = ({ first, last }: Columns, index: number): boolean => index >= first && index <= last

/** The ids of the entries' marks. */
export const entriesInView = ({ servers }: RaftView, columns: Columns): string[] =>
  servers.flatMap(({ id, recent }) => recent.flatMap(({ index }) => (isInView(columns, index) ? `${id}:${index}` : [])))
