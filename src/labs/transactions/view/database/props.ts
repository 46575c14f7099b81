import { ms } from '../../../../base/units.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Level } from '../../protocol/database/statements/statement.ts'
import type { DatabaseView, TransactionsView } from '../../view-model/view-types.ts'
import type { RoomPlan } from './room-plan.ts'

export type DatabaseProps = LabProps<TransactionsView> & { database: DatabaseView }

export interface PartProps {
  database: DatabaseView
  plan: RoomPlan
}

/** A longer run is not played again, but shown at its end. */
const SHORT_RUN = ms(400)

/** Runs the same statements in the same order at another level. */
export function replayAt(level: Level, { database, begin, at }: DatabaseProps): void {
  const { lines, sessions, planNamesLevels } = database
  const isOver = lines.length > 0 && sessions.every(({ next, busy }) => next.length === 0 && !busy)
  const isPlanned = sessions.some(({ planned }) => planned > 0)
  begin?.({
    config: { level, overrideLevel: planNamesLevels },
    replay: true,
    ...(isOver && isPlanned && at < SHORT_RUN && { rewind: true, until: 'the plan has run' }),
  })
}
