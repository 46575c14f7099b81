import { useMemo, useRef, type RefObject, useEffect, useState } from 'react'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import { type Micros, formatInstant } from '../../../../base/units.ts'
import { useSize } from '../../../../ui/use-size.ts'
import { useScale } from '../../../frame/controls/use-shown.ts'
import { type BarHandlers, HistoryBar, type Mark } from './HistoryBar.tsx'
import { type Pile, pilesOf } from './piles.ts'
import type { Bar, Track } from './track.ts'
import { percent } from './use-span.ts'
import { clipBar } from '../../../../base/space-time/bars.ts'
import { NUMBERS } from '../../../../ui/numbers.ts'

interface RowProps extends BarHandlers {
  track: Track
  at: Micros | null
  span: Interval
  marks: Map<number, Mark>
  pointed: readonly string[]
  /** Whether it is drawn only when it is scrolled to. */
  waits: boolean
  timed: boolean
  onOpen(pile: Pile): void
}

/** Renders only visible operations, so that long histories stay cheap. */
export function TrackRow({ track, at, span, marks, pointed, waits, timed, onOpen, ...handlers }: RowProps) {
  const lane = useRef<HTMLDivElement>(null)
  const pixels = (useSize(lane)?.width ?? 0) / useScale()
  const near = useNear(lane, waits)
  const piles = useMemo(() => {
    const isMarked = ({ id, place }: Bar): boolean =>
      pointed.includes(id) || (place !== null && marks.get(place)?.stuck === true)
    return near ? pilesOf(track, span, at, isMarked) : []
  }, [near, track, span, at, marks, pointed])
  const tails = useMemo(() => (near ? tailsOf(track, span) : []), [near, track, span])
  return (
    <div className="history-track">
      <span className="history-client">{track.client}</span>
      <div ref={lane} className="history-lane" style={{ height: `calc(${track.rows} * var(--row) + 8px)` }}>
        {tails.map(({ row, left }) => (
          <i
            key={row}
            className="history-tail"
            style={{ left: `${left}%`, top: `calc(4px + ${row} * var(--row) + 24px * var(--scale))` }}
            aria-hidden="true"
          />
        ))}
        {piles.map((pile) =>
          pile.count > 1 ? (
            <HistoryPile key={pile.first.id} pile={pile} timed={timed} onOpen={onOpen} />
          ) : (
            <HistoryBar
              key={pile.first.id}
              {...{ pile, span, pixels }}
              mark={pile.first.place === null ? undefined : marks.get(pile.first.place)}
              pointed={pointed.includes(pile.first.id)}
              {...handlers}
            />
          ),
        )}
      </div>
    </div>
  )
}

/** Abandoned operations in a row share one tail line, which starts at the first of them. */
function tailsOf({ bars }: Track, span: Interval): { row: number; left: number }[] {
  const tails = new Map<number, number>()
  for (const { bar, row } of bars)
    if (bar.verdict === 'open' && bar.end !== null && bar.call <= span.to && !tails.has(row))
      tails.set(row, Math.max(0, percent(bar.end, span)))
  return [...tails].map(([row, left]) => ({ row, left }))
}

/** Whether an element is in sight or near it; always, while `watched` is false. */
function useNear(element: RefObject<HTMLElement | null>, watched: boolean): boolean {
  const [near, setNear] = useState(false)
  // The scroll position is outside React.
  useEffect(() => {
    if (!watched || element.current === null) return
    const observer = new IntersectionObserver(([entry]) => setNear(entry?.isIntersecting === true), {
      rootMargin: '300px',
    })
    observer.observe(element.current)
    return () => observer.disconnect()
  }, [element, watched])
  return near || !watched
}

/** A group of operations too close together to draw separately. A click zooms in. */
function HistoryPile({ pile, timed, onOpen }: { pile: Pile; timed: boolean; onOpen(pile: Pile): void }) {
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
