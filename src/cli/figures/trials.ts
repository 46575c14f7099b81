import { draw, stream } from '../../base/random.ts'
import { type FigureCheck, figuresOf } from '../../features/definition/figures.ts'

/** A range of a figure check's trials, from `from` up to but not including `to`. */
export interface Task {
  lab: string
  figureCheck: string
  seed: number
  from: number
  to: number
}

/**
 * Runs the trials and returns each column's values in trial order. A trial's result depends only on its number and the
 * seed.
 */
export function runTrials(
  figureCheck: FigureCheck,
  { seed, from, to }: Omit<Task, 'lab' | 'figureCheck'>,
): Float64Array[] {
  const seeds = stream(seed, figureCheck.id)
  const trial = figureCheck.prepare()
  const columns = Array.from({ length: columnCount(figureCheck) }, () => new Float64Array(to - from))
  for (let i = from; i < to; i++) {
    const numbers = trial(draw(seeds, i))
    for (const [column, list] of columns.entries()) list[i - from] = numbers[column] as number
  }
  return columns
}

export const columnCount = (figureCheck: FigureCheck): number =>
  1 + Math.max(...figuresOf(figureCheck).map(({ column }) => column))
