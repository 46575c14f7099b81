import type { Subject } from '../../../features/cause/subject.ts'
import { hueColor } from '../../hue.ts'
import { type Box, clamp, type Point } from '../geometry.ts'
import { memoByValue } from '../memo-by-value.ts'
import { Card } from '../scene/shapes.tsx'
import { wrapText } from '../text/fit.ts'
import { textWidth } from '../text/measure.ts'
import { useWhy } from '../why.tsx'

export interface BubbleProps {
  /** The tip of the tail. */
  to: Point
  /** Where the bubble lies, seen from that point. Above by default. */
  side?: 'above' | 'below' | 'left' | 'right'
  /** A bold first line, in the colour of the hue. */
  title?: string | undefined
  /** Breaks at `\n`, and at spaces if it is wider than `maxWidth` or `within`. */
  text?: string | undefined
  /** The font size of the text, in the stage's units. */
  size?: number
  maxWidth?: number
  /** The length of the tail. */
  tail?: number
  /** Moves the bubble along its side, while the tail keeps pointing. */
  shift?: number
  within?: Box | undefined
  hue?: number | null | undefined
  /** For a loss or a violation. */
  bad?: boolean | undefined
  /** A CSS colour for the outline and the title, in place of the hue's. */
  color?: string | undefined
  /** A click on the bubble asks *Why?* about this. The list of a client's requests does the same by keyboard. */
  subject?: Subject | undefined
}

const TITLE = 1.17
const LINE = 1.36

/** The place that a bubble takes, without its tail, and its lines of text. */
export function bubbleBox(props: BubbleProps): Box & { lines: string[] } {
  const { to, side = 'above', title, text, size = 18, tail = size * 0.7, shift = 0, within } = props
  const most = Math.min(props.maxWidth ?? Infinity, within?.width ?? Infinity) - 2 * size
  const lines = text === undefined ? [] : wrapText(text, most, size, 400)
  const widths = [textWidth(title ?? '', size * TITLE, 700), ...lines.map((line) => textWidth(line, size, 400))]
  const width = Math.max(size, ...widths) + 2 * size
  const height = size * (1.2 + LINE * (lines.length + (title === undefined ? 0 : TITLE)))
  const x = side === 'left' ? to.x - tail - width : side === 'right' ? to.x + tail : to.x - width / 2 + shift
  const y = side === 'above' ? to.y - tail - height : side === 'below' ? to.y + tail : to.y - height / 2 + shift
  if (within === undefined) return { x, y, width, height, lines }
  return {
    x: clamp(x, within.x, within.x + within.width - width),
    y: clamp(y, within.y, within.y + within.height - height),
    width,
    height,
    lines,
  }
}

/** One path for the box and its tail, so that no line runs between them. */
function outline({ x, y, width, height }: Box, to: Point, r: number, half: number): string {
  const right = x + width
  const bottom = y + height
  const along = (at: number, from: number, length: number) =>
    length < 2 * (r + half) ? from + length / 2 : clamp(at, from + r + half, from + length - r - half)
  const tx = along(to.x, x, width)
  const ty = along(to.y, y, height)
  const side = to.y > bottom ? 'bottom' : to.y < y ? 'top' : to.x < x ? 'left' : to.x > right ? 'right' : null
  const tail = (on: typeof side, from: string, until: string) =>
    on === side ? `L${from} ${to.x},${to.y} ${until}` : ''
  const turn = `A${r},${r} 0 0 1 `
  return (
    `M${x + r},${y}${tail('top', `${tx - half},${y}`, `${tx + half},${y}`)}H${right - r}${turn}${right},${y + r}` +
    `${tail('right', `${right},${ty - half}`, `${right},${ty + half}`)}V${bottom - r}${turn}${right - r},${bottom}` +
    `${tail('bottom', `${tx + half},${bottom}`, `${tx - half},${bottom}`)}H${x + r}${turn}${x},${bottom - r}` +
    `${tail('left', `${x},${ty + half}`, `${x},${ty - half}`)}V${y + r}${turn}${x + r},${y}z`
  )
}

/** A speech bubble or an annotation, as large as its words. */
export const Bubble = memoByValue(function Bubble(props: BubbleProps) {
  const { to, title, size = 18, hue, bad, subject } = props
  const why = useWhy()
  const { lines, ...box } = bubbleBox(props)
  const color = props.color ?? (bad ? 'var(--bad)' : hue === undefined ? undefined : hueColor(hue))
  const x = box.x + box.width / 2
  const top = box.y + size * (0.6 + (title === undefined ? 0 : LINE * TITLE))
  const r = size * 0.75
  const bold = { fontSize: size * TITLE, fontWeight: 700, fill: color }
  return (
    <g className="bubble" pointerEvents="none" {...why(subject)}>
      <Card {...box} rx={r} />
      <path
        d={outline(box, to, r, size * 0.48)}
        strokeWidth={color === undefined ? 1.25 : 2}
        strokeLinejoin="round"
        style={{ fill: 'var(--panel)', stroke: color ?? 'var(--line-strong)' }}
      />
      {title !== undefined && (
        <text className="mid" x={x} y={top - size * 0.38} style={bold}>
          {title}
        </text>
      )}
      {lines.map((line, i) => (
        <text key={line} className="mid" x={x} y={top + size * (1.04 + i * LINE)} style={{ fontSize: size }}>
          {line}
        </text>
      ))}
    </g>
  )
})
