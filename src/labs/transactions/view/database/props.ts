import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Level } from '../../protocol/database/statements/statement.ts'
import type { DatabaseView, TransactionsView } from '../../view-model/view-types.ts'
import type { Space } from './space.ts'

export type DatabaseProps = LabProps<TransactionsView> & { database: DatabaseView }

export type PartProps = Pick<
  DatabaseProps,
  'database' | 'dispatch' | 'begin' | 'selected' | 'onSelect' | 'onOpenMenu'
> & {
  space: Space
}

/** Runs the same statements in the same order at another level. */
export function replayAt(level: Level, { database, begin }: Pick<DatabaseProps, 'database' | 'begin'>): void {
  begin?.({ config: { level, overrideLevel: database.planNamesLevels }, replay: true })
}

/** A mark's `onPress` that opens the menu of a process. */
export const opensMenu =
  (id: string, { onSelect, onOpenMenu }: Pick<DatabaseProps, 'onSelect' | 'onOpenMenu'>) =>
  (element: SVGGElement): void => {
    onSelect(id)
    const { right, top } = element.getBoundingClientRect()
    onOpenMenu(id, { x: right + 6, y: top })
  }
