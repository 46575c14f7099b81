import { ticks } from 'd3'
import { type PointerEvent, useRef } from 'react'
import { clipBar, rowPacker } from '../../../../base/space-time/bars.ts'
import { type Interval, linearScale, nearestTime } from '../../../../base/space-time/time-scale.ts'
import { formatInstant, type Micros, MS } from '../../../../base/units.ts'
import { useTouchDrag } from '../../../../ui/use-touch-drag.ts'
import { useCursor } from '../../../frame/controls/use-cursor.ts'
import type { FaultSpan } from './faults.ts'
import { percent } from './use-span.ts'
import type { Cursor } from '../../../../ui/lab-view.ts'

type AxisProps = { span: Interval; timed: boolean; onSeek: ((at: Micros) => void) | null }

/** The axis of time or event order. With `onSeek`, the user can seek on it. */
export function HistoryAxis({ span, timed, onSeek }: AxisProps) {
  const axis = useRef<HTMLDivElement>(null)
  useTouchDrag(axis)
  const seek = (event: PointerEvent) => {
    const box = axis.current?.getBoundingClientRect()
    if (onSeek === null || box === undefined || (event.type === 'pointermove' && event.buttons === 0)) return
    if (event.type === 'pointerdown') axis.current?.setPointerCapture(event.pointerId)
    onSeek(nearestTime(linearScale(span, box.left, box.right), event.clientX))
  }
  return (
    <div
      ref={axis}
      className="history-axis"
      data-seeks={onSeek !== null || undefined}
      title={onSeek === null ? undefined : 'Click or drag: the run goes there'}
      onPointerDown={seek}
      onPointerMove={seek}
    >
      {ticks(span.from, span.to, 4)
        .filter((tick) => percent(tick, span) < 82)
        .map((tick) => (
          <span key={tick} style={{ left: `${percent(tick, span)}%` }}>
            {timed ? tickText(tick, span) : `#${Math.round(tick / MS)}`}
          </span>
        ))}
    </div>
  )
}

const tickText = (tick: Micros, { from, to }: Interval): string =>
  to - from < 20 * MS ? `${(tick / MS).toFixed(1)} ms` : `${(tick / 1_000_000).toFixed(to - from < 400 * MS ? 2 : 1)} s`

/** The cluster's faults, drawn below the axis. */
export function HistoryFaults({ faults, span, end }: { faults: readonly FaultSpan[]; span: Interval; end: Micros }) {
  const seen = faults.filter(({ from, to }) => from <= span.to && (to ?? end) >= span.from)
  const pack = rowPacker()
  const rowOf = seen.map(({ from, to }) => pack(from, to))
  const rows = Math.max(1, ...rowOf.map((row) => row + 1))
  return (
    <div className="history-faults" style={{ height: `calc(${rows} * 20px * var(--scale))` }}>
      {seen.map(({ text, from, to }, i) => {
        const { x, width } = clipBar(percent(from, span), percent(to ?? Math.max(end, from), span), 0.6, 0, 100)
        const title = `${text} from ${formatInstant(from)}${to === null ? '' : ` to ${formatInstant(to)}`}`
        return (
          <span
            key={`${text} ${from}`}
            style={{
              left: `${x}%`,
              width: `${width}%`,
              top: `calc(${rowOf[i] ?? 0} * 20px * var(--scale) + 2px)`,
            }}
            title={title}
            role="img"
            aria-label={title}
          >
            {width > 2.2 * text.length + 5 && text}
          </span>
        )
      })}
    </div>
  )
}

/** Marks the current moment. Updated every frame, bypassing React. */
export function HistoryCursor({ cursor, span }: { cursor: Cursor; span: Interval }) {
  const line = useRef<HTMLDivElement>(null)
  const draw = (now: Micros): void => {
    if (line.current === null) return
    const place = percent(now, span)
    line.current.style.left = `calc(var(--history-label) + (100% - var(--history-label)) * ${place / 100})`
    line.current.hidden = place < 0 || place > 100
  }
  useCursor(cursor, draw)
  return <div ref={line} className="history-cursor" aria-hidden="true" />
}
