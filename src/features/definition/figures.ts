/**
 * A figure check that compares a lab's engine with published numbers. A lab exports `figureChecks` from
 * `checks/figures.ts`. A trial is one seeded run of the engine.
 */
export interface FigureCheck extends FigureStyle {
  /** Unique in its lab, for `--only`. */
  id: string
  title: string
  /** Describes the setup, so that a reader can compare it with the source. */
  setup: string
  /** The number of trials: `short` takes a few seconds, and `long` is enough for the rarest figure. */
  trials: { short: number; long: number }
  /** Prepares shared data and returns the function that runs a trial. A trial returns one number per column. */
  prepare(): (seed: number) => readonly number[]
  figures: readonly WrittenFigure[]
}

/** What a check may say once for all its figures. */
interface FigureStyle {
  /** The source of the published number. */
  source?: string
  /** `share` is printed in per cent; any other unit as it is. */
  unit?: string
  /** Defaults to 2. */
  digits?: number
  /**
   * `equal`, the default: within 3 standard errors. `atMost`: not above it by more than 3. `report`: printed beside and
   * not judged, for what depends on hardware.
   */
  judged?: 'equal' | 'atMost' | 'report'
}

export interface WrittenFigure extends FigureStyle {
  title: string
  published: number
  /** The number of trials behind the published number, if it was measured. Its standard error is then included. */
  publishedTrials?: number
  /** The index in a trial's result. Defaults to the figure's own index. */
  column?: number
  /** Defaults to the mean. */
  statistic?: Statistic
}

export type Figure = WrittenFigure & Required<Omit<WrittenFigure, 'publishedTrials'>>

/** A check's figures, with the defaults filled in. */
export function figuresOf({ figures, source = '', unit = '', digits = 2, judged = 'equal' }: FigureCheck): Figure[] {
  return figures.map((own, column) => ({ source, unit, digits, judged, column, statistic: { type: 'mean' }, ...own }))
}

export type Statistic =
  | { type: 'mean' }
  /** The mean of the trials whose number is not above `limit`; NaN if there is none. */
  | { type: 'meanUpTo'; limit: number }
  /** The share of trials whose number is above `limit`. */
  | { type: 'above'; limit: number }
  /** The number that a share `p` of the trials does not exceed. */
  | { type: 'quantile'; p: number }
  | { type: 'max' }
