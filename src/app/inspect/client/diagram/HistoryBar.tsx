import { type KeyboardEvent, memo } from 'react'
import { clipBar } from '../../../../base/space-time/bars.ts'
import { formatInstant, type Micros } from '../../../../base/units.ts'
import { withoutServer } from '../../../../ui/lanes/geometry/marks.ts'
import { textWidth } from '../../../../ui/stage/text/measure.ts'
import type { Bar } from './track.ts'
import { percent } from './use-span.ts'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import type { Pile } from './piles.ts'

/** The checker's verdict on an operation: its linearization point and rank, or that it has none. */
export interface Mark {
  point: Micros | null
  rank: number | null
  stuck: boolean
}

export interface BarHandlers {
  onChoose(bar: Bar): void
  onWalk(from: Bar, by: number): Bar | null
  onSeek: ((at: Micros) => void) | null
}

interface BarProps extends BarHandlers {
  /** A pile of one operation. */
  pile: Pile
  span: Interval
  /** The view's width, at the usual size of text. */
  pixels: number
  mark: Mark | undefined
  pointed: boolean
}

/** One operation. Arrows walk from one to the next in order of asking; Enter goes to where it was asked. */
export const HistoryBar = memo(function HistoryBar(props: BarProps) {
  const { pile, span, mark, pointed, onChoose, onWalk, onSeek } = props
  const { first: bar, row, left, right } = pile
  const { x: from, width } = clipBar(left, right, 0.8, -1, 101)
  const point = mark?.point === null || mark === undefined ? null : percent(mark.point, span)
  const { text, side } = labelOf(bar, from, width, props.pixels, pointed)
  const onKeyDown = (event: KeyboardEvent<HTMLButtonElement>) => {
    const by = STEPS[event.key]
    if (by === undefined) return
    event.preventDefault()
    const lane = event.currentTarget.closest('.history')
    const next = onWalk(bar, by)
    // The bar may enter the view only with the next frame.
    if (next !== null) requestAnimationFrame(() => requestAnimationFrame(() => focusOn(lane, next.id)))
  }
  return (
    <>
      <button
        type="button"
        className="history-bar"
        style={{ left: `${from}%`, width: `${width}%`, top: `calc(4px + ${row} * var(--row))` }}
        data-operation-bar={bar.id}
        data-verdict={bar.verdict}
        data-stuck={mark?.stuck === true || undefined}
        data-pointed={pointed || undefined}
        data-label={side}
        aria-label={words(bar, mark)}
        onPointerEnter={() => onChoose(bar)}
        onFocus={() => onChoose(bar)}
        onClick={() => onSeek?.(bar.call)}
        onKeyDown={onKeyDown}
      >
        <span>{text}</span>
      </button>
      {point !== null && point >= 0 && point <= 100 && (
        <i
          className="history-point"
          style={{ left: `${point}%`, top: `calc(4px + ${row} * var(--row))` }}
          aria-hidden="true"
        >
          {mark?.rank}
        </i>
      )}
    </>
  )
})

/** The longest label that fits whole. A highlighted bar has it at its side, if there is more room. */
function labelOf({ text, told, verdict }: Bar, from: number, width: number, pixels: number, pointed: boolean) {
  const after = 100 - from - width
  const room =
    pointed && textWidth(`${text} → ${told}`, 13, 600) + 5 > (width * pixels) / 100
      ? Math.max(width, from, after)
      : width
  const texts = [
    verdict === 'waiting' ? text : `${text} → ${told}`,
    withoutServer(text),
    ...(verdict === 'waiting' ? [] : [`→ ${told}`, told]),
  ]
  return {
    text: texts.find((one) => textWidth(one, 13, pointed ? 600 : 400) + 5 <= (room * pixels) / 100),
    side: room === width ? undefined : room === from ? 'before' : 'after',
  }
}

const STEPS: Record<string, number> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }

function focusOn(within: Element | null, id: string): void {
  within?.querySelector<HTMLElement>(`[data-operation-bar="${CSS.escape(id)}"]`)?.focus()
}

function words({ client, text, told, call, end }: Bar, mark: Mark | undefined): string {
  const when = end === null ? `asked at ${formatInstant(call)}` : `from ${formatInstant(call)} to ${formatInstant(end)}`
  const judged = mark === undefined ? '' : mark.stuck ? ', cannot be placed' : `, number ${mark.rank} in the order`
  return `${client}: ${text}, ${told}, ${when}${judged}`
}
