import { plural } from '../../../../kit/index.ts'
import { type Box, Label, memoByValue, textWidth } from '../../../../ui/index.ts'
import { SHELF } from './layout.ts'

interface ShelfProps {
  box: Box
  names: readonly string[]
  /** Of all its keys, also those that the view leaves out. */
  count: number
  /** Why these keys are here: `G–M`, `By hash`. */
  rule: string
  color: string
  isUnavailable: boolean
  /** The name of the client who cannot reach it although it runs. */
  cutFrom: string | null
}

const MARGIN = 5
const GAP = 2

/** One server's keys, below it. */
export const Shelf = memoByValue(function Shelf(props: ShelfProps) {
  const { box, names, count, rule, color: own, isUnavailable, cutFrom } = props
  const { x, y, width, height } = box
  const color = isUnavailable ? 'var(--dim)' : own
  const keys = plural(count, 'key')
  const title = isUnavailable
    ? [`${rule}: ${keys} ${cutFrom ? `cut off from ${cutFrom}` : 'out of reach'}`, `✕ ${keys}`, '✕']
    : [`${rule}: ${keys}`, keys, `${count}`]
  return (
    <g transform={`translate(${x} ${y})`}>
      <rect
        {...{ width, height }}
        rx={9}
        strokeWidth={2}
        strokeDasharray={isUnavailable ? '6 5' : undefined}
        style={{ fill: 'var(--panel)', stroke: color }}
      />
      {width > 36 && (
        <Label text={title} x={width / 2} y={14} width={width - 12} size={16} weight={700} color={color} />
      )}
      {width > 70 &&
        chipsIn(box, names, count).map(({ text, ...chip }) => (
          <g key={text}>
            <rect {...chip} rx={6} opacity={0.15} style={{ fill: color }} />
            <Label text={text} x={chip.x + chip.width / 2} y={chip.y + chip.height / 2} size={14} weight={560} />
          </g>
        ))}
    </g>
  )
})

/** As many names as fit, and then the number of the others. */
function chipsIn(box: Box, names: readonly string[], count: number) {
  const fits = ({ x, y, width, height }: Box) => y + height < box.height && x + width < box.width
  let shown = flow(names, box.width)
    .filter(fits)
    .map(({ text }) => text)
  const chips = () => flow(shown.length < count ? [...shown, `+${count - shown.length}`] : shown, box.width)
  while (shown.length > 0 && !chips().every(fits)) shown = shown.slice(0, -1)
  return chips()
}

function flow(texts: readonly string[], room: number) {
  let x = MARGIN
  let y = SHELF.title
  return texts.map((text) => {
    const width = textWidth(text, 14, 560) + (room > 320 ? 9 : 5)
    if (x > MARGIN && x + width > room - MARGIN) [x, y] = [MARGIN, y + SHELF.row]
    x += width + GAP
    return { text, x: x - width - GAP, y, width, height: SHELF.row - GAP }
  })
}
