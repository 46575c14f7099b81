import { hueColor, Label, Plate, textWidth } from '../../../../ui/index.ts'
import type { Dial, EventView } from '../../view-model/view-types.ts'
import { stampOf } from '../../view-model/times.ts'
import { readingOf } from '../../view-model/order.ts'
import type { ClockName } from '../../view-model/selection.ts'
import { hueOf } from '../../view-model/words.ts'

/** How timestamps are written. */
export interface Notation {
  clock: ClockName
  friends: readonly string[]
  dial: Dial
  /** The size of labels. */
  size: number
}

type Stamped = Pick<EventView, 'friend' | 'lamport' | 'vector' | 'wall' | 'hybrid'>

export interface CountProps extends Notation {
  event: Stamped
  /** Half of the height. */
  r: number
}

/** The numbers of a timestamp, each with the friend who counts it. */
export function numbersOf(event: Stamped, { clock, friends, dial }: Notation) {
  if (clock === 'vector') return friends.map((id) => ({ id, text: String(event.vector[id] ?? 0) }))
  const isPlain = clock === 'lamport' || dial.isSlow
  return [{ id: event.friend, text: isPlain ? stampOf(event, clock, dial) : `${readingOf(clock, event, friends)} ms` }]
}

function cellsOf(props: CountProps) {
  const { clock, r } = props
  const cells = numbersOf(props.event, props)
  const size = Math.max(props.size, r * (clock === 'lamport' || clock === 'vector' ? 1.12 : 0.7))
  const words = Math.max(...cells.map(({ text }) => textWidth(text.replaceAll('1', '0'), size, 700)))
  return { cells, size, width: Math.max(r * (clock === 'vector' ? 1.6 : 2), words + r * 0.7) }
}

export function countWidth(props: CountProps): number {
  const { cells, width } = cellsOf(props)
  return cells.length * width
}

/** A timestamp on a round stone with a light rim, around the origin. */
export function Count(props: CountProps) {
  const { r } = props
  return (
    <>
      <Plate width={countWidth(props) + r * 0.3} height={r * 2.3} rx={r * 1.15} fill="var(--paper)" />
      <Cells {...props} />
    </>
  )
}

/** A vector has one half in each friend's colour, pale while it is 0. */
function Cells(props: CountProps) {
  const { cells, size, width } = cellsOf(props)
  const { r } = props
  const half = (cells.length * width) / 2
  const left = `H${r - half}a${r} ${r} 0 0 1 0 ${-2 * r}H0`
  const right = `H${half - r}a${r} ${r} 0 0 1 0 ${2 * r}H0`
  const shapes = cells.length === 1 ? [`M0 ${-r}${right}${left}z`] : [`M0 ${r}${left}z`, `M0 ${-r}${right}z`]
  return cells.map(({ id, text }, i) => {
    const color = hueColor(hueOf(id))
    const [fill, ink] =
      text === '0' ? [`color-mix(in srgb, ${color} 22%, var(--panel))`, color] : [color, 'var(--on-strong)']
    const way = cells.length === 1 ? 0 : 2 * i - 1
    return (
      <g key={id}>
        <path d={shapes[i]} fill={fill} />
        <Label text={text} x={way * width * 0.46} weight={700} className="tabular" size={size} color={ink} />
      </g>
    )
  })
}
