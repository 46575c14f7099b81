import { rowText } from '../../../narration/database/words.ts'
import type { DatabaseView } from '../../../view-model/view-types.ts'
import { type Step, stepsOf } from '../entries.ts'

/** Two steps of different sessions on one row, at least one of which writes. `from` is the earlier. */
export interface Conflict {
  from: Step
  to: Step
  row: string
}

const rowOf = ({ row, doctor }: Step): string | undefined =>
  row === undefined ? doctor && `${doctor}’s row` : rowText(row)
const writes = ({ type, duty }: Step): boolean => type === 'write' || duty === 'sign off'

/** The latest finished reads and writes, in their order of time. */
export const accessesOf = (database: DatabaseView): Step[] =>
  stepsOf(database)
    .filter(({ state, row, duty, isSkipped }) => state === 'done' && !isSkipped && (row ?? duty) !== undefined)
    .slice(-8)

/** A doctor's count reads every row. */
export const conflictsOf = (steps: readonly Step[]): Conflict[] =>
  steps.flatMap((from, i) =>
    steps.slice(i + 1).flatMap((to) => {
      const pair = [from, to]
      const row = rowOf(from) ?? rowOf(to)
      const isShared = pair.every((step) => step.duty === 'count' || rowOf(step) === row)
      return row !== undefined && from.session !== to.session && isShared && pair.some(writes) ? { from, to, row } : []
    }),
  )
