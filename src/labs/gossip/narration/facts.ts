import { defineFacts, type ProcessId, type ToldEvent } from '../../../kit/index.ts'

export const FACT = defineFacts('suspected', 'declared', 'refuted', 'joined', 'reconnected')

/** A server suspects another, or declares it dead. */
export interface Accusation {
  type: 'accusation'
  step: 'suspected' | 'declared'
  by: ProcessId
  node: ProcessId
  /** Whether the accused server really was down. */
  isDown: boolean
}

export const accusationsIn = (lines: readonly ToldEvent[]) =>
  lines.flatMap(({ details, at, seq }) =>
    details?.type === 'accusation' ? { ...(details as Accusation), at, seq } : [],
  )
