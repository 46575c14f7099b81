import type { ScaleLinear } from 'd3'
import { capitalize, type Micros } from '../../../../kit/index.ts'
import { clamp, Plate, textWidth } from '../../../../ui/index.ts'
import type { ClocksView, Dial } from '../../view-model/view-types.ts'
import { spanText } from '../../view-model/times.ts'
import type { Look } from './look.ts'

/** A friend's clock, and how far the true time can be from it. */
export interface Reading {
  friend: string
  wall: Micros
  error: Micros
}

/** Of the friend who waits, or else the one whose clock is most wrong. */
export function readingIn({ friends }: ClocksView, at: Micros): Reading | null {
  const friend =
    friends.find(({ waitsUntil }) => waitsUntil !== null) ??
    friends.toSorted((a, b) => Math.abs(b.ahead) - Math.abs(a.ahead))[0]
  return friend?.error ? { friend: friend.id, wall: at + friend.ahead, error: friend.error } : null
}

interface BoundProps {
  reading: Reading
  x: ScaleLinear<number, number>
  y: number
  dial: Dial
  size: number
  look: Look
}

/** The span on the bridge in which the true time must lie. Its name hangs below the clock's reading, at its middle. */
export function Bound({ reading: { friend, wall, error }, x, y, dial, size, look }: BoundProps) {
  const [first = 0, last = 0] = x.range()
  const left = clamp(x(wall - error), first, last)
  const right = clamp(x(wall + error), first, last)
  const name = `${capitalize(friend)}’s clock ± ${spanText(error, dial)}`
  const width = textWidth(name, size, 700) + size * 1.2
  const middle = clamp(x(wall), first + width / 2, last - width / 2)
  const deck = look.deck.height
  const top = y + deck + 6
  return (
    <g data-stage-part="bound">
      <rect x={left} y={y} width={right - left} height={deck} fill="#f5b921" fillOpacity={0.42} />
      <path d={`M${left} ${y + 9}V${y}H${right}v9`} fill="none" stroke="#d99a00" strokeWidth={5} />
      <path d={`M${clamp(x(wall), left, right) - 9} ${top + 1}h18l-9 -11z`} fill="#f5b921" />
      <Plate
        text={name}
        x={middle}
        y={top + size * 0.8}
        rx={6}
        fill="#f5b921"
        size={size}
        weight={700}
        color="#2b2100"
      />
    </g>
  )
}

interface NowProps extends Pick<BoundProps, 'x' | 'y' | 'size'> {
  at: Micros
  /** The flag flies away from the threads. */
  fliesRight: boolean
}

/** A flag on the bridge at the true time, which no house can see. */
export function Now({ at, x, y, size, fliesRight }: NowProps) {
  const [first = 0, last = 0] = x.range()
  if (x(at) < first || x(at) > last) return null
  const width = textWidth('true time', size, 700) + size
  const height = size * 1.5
  const top = y - 12 - height
  const box = { x: clamp(x(at) - (fliesRight ? 0 : width), 0, last - width), y: top, width, height }
  return (
    <g data-stage-part="now">
      <path d={`M${x(at)} ${y}V${top}`} stroke="var(--ink)" strokeWidth={4} />
      <Plate text="true time" box={box} rx={4} fill="var(--ink)" size={size} weight={700} color="var(--panel)" />
    </g>
  )
}
