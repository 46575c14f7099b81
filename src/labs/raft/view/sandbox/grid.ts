import { clamp } from '../../../../ui/index.ts'
import type { SandboxLayout } from './layout.ts'

/** The measures of the logs. */
export interface Grid {
  /** The distance between two logs, and between two entries. */
  step: number
  rowStep: number
  /** The number of rows. */
  most: number
  /** The width of a log's paper. */
  paper: number
  cell: { width: number; height: number }
  /** The room for words below the rows. */
  foot: number
  font: number
}

/** Free play has as many rows as fit. A beat with short logs has fewer and larger ones. */
export function gridOf(
  { sizes: { step, font }, bands: { logs }, parts }: SandboxLayout,
  lastIndex: number,
  hasNotes = true,
): Grid {
  const foot = hasNotes ? font * (logs.height >= 140 && font > 13 ? 3.2 : font > 13 ? 1.95 : 1.4) : 8
  const fitting = Math.floor((logs.height - foot) / (font > 14 ? 36 : font > 13 || logs.height > 130 ? 25.5 : 20))
  const most = clamp(fitting, 1, parts.isStaged ? clamp(lastIndex, 4, 7) : 7)
  const rowStep = Math.min(parts.isStaged ? 48 : 40, (logs.height - foot) / most)
  const paper = step - clamp((step - 60) * 0.28, 3, 44)
  const cell = { width: paper - clamp(paper * 0.1, 2, 14), height: rowStep - (rowStep > 40 ? 6 : 2) }
  return { step, rowStep, most, paper, cell, foot, font }
}
