import type { Subject } from '../../../features/cause/subject.ts'
import { hueColor, hueInk } from '../../hue.ts'
import { Drop } from '../../motion/Move.tsx'
import type { Size } from '../../use-size.ts'
import type { Point } from '../geometry.ts'
import type { MarkProps } from '../Mark.tsx'
import { memoByValue } from '../memo-by-value.ts'
import { fitText, LEAST_SIZE, type Wordings } from '../text/fit.ts'
import { Label } from '../text/Label.tsx'
import { textWidth } from '../text/measure.ts'
import { WhyMark } from '../why.tsx'
import './logs.css'

export interface LogEntry {
  id: string
  /** Its position in the log, counted in cells. */
  place: number
  text: Wordings
  /** A few letters beside the text, such as its term. A narrow cell has them below it. */
  tag?: string | undefined
  /** The accessible name and tooltip. */
  label: string
  hue: number | null
  committed: boolean
  /** An entry without data, such as a leader's no-op, is drawn as a heading. */
  isHeading?: boolean
  /** If given, a strip below the entry shows it. */
  isOnDisk?: boolean
  /** What *Why?* explains when it is pressed. */
  why?: Subject
  data?: MarkProps['data']
}

const frameOf = ({ width, height }: Size) => ({
  x: 1 - width / 2,
  y: 1 - height / 2,
  width: Math.max(0, width - 2),
  height: Math.max(0, height - 2),
  rx: Math.min(11, height / 4),
})

export function Snapshot({ x, y, text, label, ...size }: Point & Size & { text: Wordings; label: string }) {
  return (
    <g className="log-snapshot" role="img" transform={`translate(${x} ${y})`}>
      <title>{label}</title>
      <rect {...frameOf(size)} />
      {size.height >= LEAST_SIZE && (
        <Label text={text} width={size.width - 4} size={14} lines={size.height > 34 ? 2 : 1} weight={620} />
      )}
    </g>
  )
}

function Tagged(
  props: Size & { text: Wordings; tag: string; size: number; color: string | undefined; isCentred: boolean },
) {
  const { text, tag, size, color, width, height } = props
  const isBeside = width >= Math.max(76, 3 * textWidth(tag, 14))
  const rise = !isBeside && height >= 32 ? 7.5 : 0
  const taken = isBeside && !props.isCentred ? textWidth(tag, 14) + 10 : 0
  const place = { x: taken / 2, y: -rise, width: width - 4 - taken }
  return (
    <>
      <Label {...{ text, color }} {...place} size={rise ? 14 : size} weight={620} />
      {isBeside && <Label text={tag} color={color} size={13} x={7 - width / 2} anchor="start" />}
      {rise > 0 && <Label text={tag} color={color} size={13} y={rise} />}
    </>
  )
}

type LogCellProps = Omit<LogEntry, 'place'> & Size & { hasTick?: boolean }

/** One entry around the origin, also for a key. */
export const LogCell = memoByValue(function LogCell(props: LogCellProps) {
  const { id, text, label, hue, committed, isHeading = false, why, width, height } = props
  const isRuled = isHeading && height > 30
  const data = {
    ...props.data,
    'data-committed': committed,
    'data-heading': isHeading || undefined,
    'data-ruled': isRuled || undefined,
  }
  const { tag } = props
  const lines = height >= (isHeading ? 33 : 38) ? 2 : 1
  const largest = isHeading ? 15 : Math.min(23, height * 0.52)
  // Larger type keeps a margin; the smallest may fill the cell.
  const roomy = fitText(text, { width: width - 16, size: largest, lines })
  const size = Math.min(roomy.size, roomy.lines.length > 1 ? height * 0.3 : largest)
  const color = isHeading ? 'currentColor' : committed ? hueInk(hue) : undefined
  const drawn = tag === undefined ? roomy : fitText(text, { width: width - 4, size, font: 620 })
  const margin = (width - Math.max(...drawn.lines.map((line) => textWidth(line, size)))) / 2
  // With a tick the text is centred, so each margin must hold the tick or the tag.
  const hasTick = props.hasTick && !isHeading && margin > Math.max(29, textWidth(tag ?? '', 14) + 7)
  const marks = (
    <g className="log-cell" aria-hidden="true" style={{ color: hueColor(hue) }}>
      <title>{label}</title>
      <rect {...frameOf(props)} />
      {props.isOnDisk !== undefined && (
        <path className="log-disk" data-on={props.isOnDisk} d={`M${3 - width / 2} ${height / 2 + 4}h${width - 6}`} />
      )}
      {isRuled && <path className="log-rule" d={`M${2 - width / 2} ${height / 2 - 3}h${width - 4}`} />}
      {height >= LEAST_SIZE &&
        (tag === undefined ? (
          <Label {...{ text, size, lines, color }} width={width - 4} weight={isHeading ? 520 : 620} />
        ) : (
          <Tagged {...{ text, tag, size, color, width, height }} isCentred={hasTick === true} />
        ))}
      {hasTick && (
        <Drop x={width / 2 - 18} y={0} shown={committed}>
          <path className="log-tick" d="M-6 0l4 4 8 -8" />
        </Drop>
      )}
    </g>
  )
  return why === undefined ? (
    <g role="img" aria-label={label} {...data}>
      {marks}
    </g>
  ) : (
    <WhyMark {...{ id, data, label, why }}>{marks}</WhyMark>
  )
})
