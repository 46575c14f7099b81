import { plural } from '../../../../kit/index.ts'
import { type Box, flow, Label, memoByValue, middleOf, Plate, textWidth } from '../../../../ui/index.ts'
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
      <Plate box={{ x: 0, y: 0, width, height }} rx={9} stroke={color} dashed={isUnavailable} />
      {width > 36 && (
        <Label text={title} x={width / 2} y={14} width={width - 12} size={16} weight={700} color={color} />
      )}
      {width > 70 &&
        chipsIn(box, names, count).map(({ text, ...chip }) => (
          <g key={text}>
            <rect {...chip} rx={6} opacity={0.15} style={{ fill: color }} />
            <Label text={text} {...middleOf(chip)} size={14} weight={560} />
          </g>
        ))}
    </g>
  )
})

/** As many names as fit, and then the number of the others. */
function chipsIn(box: Box, names: readonly string[], count: number) {
  const fits = ({ x, y, width, height }: Box) => y + height < box.height && x + width < box.width
  let shown = chipsOf(names, box.width)
    .filter(fits)
    .map(({ text }) => text)
  const chips = () => chipsOf(shown.length < count ? [...shown, `+${count - shown.length}`] : shown, box.width)
  while (shown.length > 0 && !chips().every(fits)) shown = shown.slice(0, -1)
  return chips()
}

function chipsOf(texts: readonly string[], room: number) {
  const widthOf = (text: string) => textWidth(text, 14, 560) + (room > 320 ? 9 : 5)
  return flow(texts, widthOf, room - 2 * MARGIN, GAP).map(({ entry: text, x, line }) => {
    return { text, x: MARGIN + x, y: SHELF.title + line * SHELF.row, width: widthOf(text), height: SHELF.row - GAP }
  })
}
