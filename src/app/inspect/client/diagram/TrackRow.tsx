import { useMemo, useRef } from 'react'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../../base/units.ts'
import { useSize } from '../../../../ui/use-size.ts'
import { useScale } from '../../../frame/controls/use-shown.ts'
import { HistoryBar, type Mark } from './HistoryBar.tsx'
import { HistoryPile } from './HistoryPile.tsx'
import { type Pile, pilesOf } from './piles.ts'
import type { Bar, Track } from './track.ts'
import { useNear } from './use-near.ts'
import { percent } from './use-span.ts'

interface RowProps {
  track: Track
  at: Micros | null
  span: Interval
  marks: Map<number, Mark>
  pointed: readonly string[]
  /** Whether it is drawn only when it is scrolled to. */
  waits: boolean
  timed: boolean
  onChoose(bar: Bar): void
  onWalk(from: Bar, by: number): Bar | null
  onOpen(pile: Pile): void
  onSeek: ((at: Micros) => void) | null
}

/** Renders only visible operations, so that long histories stay cheap. */
export function TrackRow(props: RowProps) {
  const { track, at, span, marks, pointed, waits, timed, onChoose, onWalk, onOpen, onSeek } = props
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
              bar={pile.first}
              row={pile.row}
              pixels={pixels}
              left={pile.left}
              right={pile.right}
              mark={pile.first.place === null ? undefined : marks.get(pile.first.place)}
              pointed={pointed.includes(pile.first.id)}
              toPercent={(moment) => percent(moment, span)}
              onChoose={onChoose}
              onWalk={onWalk}
              onSeek={onSeek}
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
