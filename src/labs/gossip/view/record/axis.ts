import type { Box } from '../../../../ui/index.ts'
import type { Learner, RecordView } from '../../view-model/view-types.ts'

/** The columns that the tree, the curve and the counts share. */
export interface Axis {
  /** The middle of the first column, and the distance to the next. */
  x: number
  pitch: number
  /** The number of columns before the break. */
  early: number
}

const BREAK = 0.3

/** It has room for the `expected` columns from the start, so that the tree seldom moves while it grows. */
export function axisOf(
  { rounds, late }: Pick<RecordView, 'rounds' | 'late'>,
  expected: number,
  { x, width }: Pick<Box, 'x' | 'width'>,
): Axis {
  const early = late.length > 0 ? rounds.length : Math.max(rounds.length, expected)
  const pitch = width / Math.max(expected, early + (late.length > 0 ? late.length + BREAK : 0))
  return { x: x + pitch / 2, pitch, early }
}

export const xOfColumn = ({ x, pitch, early }: Axis, column: number): number =>
  x + pitch * (column + (column >= early ? BREAK : 0))

/** Without real rounds, a learner stands at its exact time. */
export function xOfLearner(
  axis: Axis,
  record: Pick<RecordView, 'late' | 'inRounds' | 'begunAt' | 'interval'>,
  { round, at }: Learner,
): number {
  const late = record.late.findIndex((one) => one.round === round)
  if (late >= 0) return xOfColumn(axis, axis.early + late)
  return xOfColumn(axis, record.inRounds ? round : Math.min(round, Math.max(0, at - record.begunAt) / record.interval))
}
