import type { Box } from '../../../../ui/index.ts'
import type { CellView, KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import type { RackPlace } from '../parts/rack-layout.ts'
import { COLOURS, isShop, shownColours } from '../../view-model/boots.ts'

/** A record with its shelf, and its place on that shelf. */
export interface Shelved {
  cell: CellView
  shelf: Box
  place: Box
}

const cellsOf = (partition: PartitionView): readonly CellView[] => shownCopy(partition)?.cells ?? []

const colourOf = (cell: CellView | undefined): string => cell?.value.split(' ')[0] ?? ''

/** Whether each log holds boots in the order of their colours, with at most one marker after each. */
export const isPaired = (view: KafkaView): boolean =>
  isShop(view) &&
  view.partitions.every(
    (partition) =>
      partition.isInternal ||
      cellsOf(partition).every((cell, i, cells) => {
        if (cell.marker !== null) return cells[i - 1]?.marker === null
        const before = cells.slice(0, i).findLast(({ marker }) => marker === null)
        return COLOURS.indexOf(colourOf(cell)) > COLOURS.indexOf(colourOf(before))
      }),
  )

/** The newest records of a log, one to a shelf. The boots of a pair are level, each with its marker beside it. */
export function shelve(view: KafkaView, partition: PartitionView, { slots }: RackPlace, way: number): Shelved[] {
  const cells = cellsOf(partition)
  if (!isPaired(view))
    return cells.slice(-slots.length).map((cell, i) => ({ cell, shelf: slots[i] as Box, place: slots[i] as Box }))
  const colours = shownColours(view)
  return cells.flatMap((cell, i) => {
    const shelf = slots[colours.indexOf(colourOf(cell.marker === null ? cell : cells[i - 1]))]
    if (shelf === undefined || (cell.marker !== null && cells[i - 1]?.transaction === 'open')) return []
    const isMarked = cell.marker !== null || cell.transaction === 'committed' || cell.transaction === 'aborted'
    const width = shelf.width * (isMarked ? 0.5 : 1)
    const isRight = (cell.marker !== null) === way > 0
    return [{ cell, shelf, place: { ...shelf, width, x: isRight ? shelf.x + shelf.width - width : shelf.x } }]
  })
}

/** The records from the first to the last one of an open transaction. */
export function heldOn(shelved: readonly Shelved[]): Shelved[] {
  const isOpen = ({ cell }: Shelved) => cell.transaction === 'open' && cell.marker === null
  const first = shelved.findIndex(isOpen)
  return first < 0 ? [] : shelved.slice(first, shelved.findLastIndex(isOpen) + 1)
}

/** The box around some shelves. */
export function around(shelved: readonly Shelved[]): Box | null {
  const boxes = shelved.map(({ shelf }) => shelf).toSorted((a, b) => a.y - b.y)
  const highest = boxes[0]
  const lowest = boxes.at(-1)
  return lowest && highest ? { ...highest, height: lowest.y + lowest.height - highest.y } : null
}
