import type { FlowView } from './view-types.ts'

export const missingIn = (lines: FlowView['log']): number =>
  lines.reduce((sum, { isMissing, count, truth }) => sum + (isMissing ? truth - count : 0), 0)

/** Whether the followed word's count is too low only because some words are on their way. */
export const isStillCounting = ({ followed: { count, truth }, log }: FlowView): boolean =>
  count < truth && missingIn(log) === 0 && log.some(({ isOpen }) => isOpen)
