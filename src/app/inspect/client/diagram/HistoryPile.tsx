import { clipBar } from '../../../../base/space-time/bars.ts'
import { formatInstant } from '../../../../base/units.ts'
import { NUMBERS } from '../../../../ui/numbers.ts'
import type { Pile } from './piles.ts'

/** A group of operations too close together to draw separately. A click zooms in. */
export function HistoryPile({ pile, timed, onOpen }: { pile: Pile; timed: boolean; onOpen(pile: Pile): void }) {
  const { row, first, last, count, left, right, marked } = pile
  const { x, width } = clipBar(left, right, 1, -1, 101)
  const stretch = timed
    ? `from ${formatInstant(first.call)} to ${formatInstant(last.end ?? last.call)}`
    : `from ${first.id} on`
  return (
    <button
      type="button"
      className="history-pile"
      style={{ left: `${x}%`, width: `${width}%`, top: `calc(4px + ${row} * var(--row))` }}
      data-stuck={marked !== null || undefined}
      title="Look closer"
      aria-label={`${first.client}: ${NUMBERS.format(count)} operations ${stretch}${marked === null ? '' : ', one of them marked'}. Look closer`}
      onClick={() => onOpen(pile)}
    >
      <span>{NUMBERS.format(count)}</span>
    </button>
  )
}
