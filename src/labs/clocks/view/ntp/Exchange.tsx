import { type Flying, type Micros, SECOND } from '../../../../kit/index.ts'
import { Arrow, between, clamp, pathThrough, type Point, Stroke } from '../../../../ui/index.ts'
import type { Dial, Readings } from '../../view-model/view-types.ts'

import { Letter } from '../figures/Letter.tsx'
import { timeOfDay } from '../../view-model/times.ts'
import { Tapes, type TapesProps } from './Tapes.tsx'
import { FRIEND, SERVER, tripsOf } from './trips.ts'
import type { Look } from './look.ts'

/** The two ways' durations, as far as they are known or can be expected. */
export function legsOf({ trueAt }: Readings, flight: Flying | undefined, at: Micros, usual: Micros) {
  const [start = 0, turn = flight?.arrivesAt ?? at] = trueAt
  const end = trueAt[3] ?? (trueAt.length > 2 ? (flight?.arrivesAt ?? at) : turn + Math.min(usual, turn - start))
  return { there: turn - start, whole: Math.max(1, end - start) }
}

/** On a slow network, a longer wait makes a taller picture. */
export const heightOf = (whole: Micros, dial: Dial, look: Look): number =>
  Math.min(look.slopes.height, dial.isSlow ? Math.max(190, (whole / SECOND) * 32) : 300)

interface ExchangeProps extends TapesProps {
  size: number
  /** The request or the reply, while it travels. */
  flight: Flying | undefined
}

/** The question and its answer as two slopes, between a gauge of seconds on each house. */
export function Exchange(props: ExchangeProps) {
  const { box, look, size, readings, legs, flight, at, dial } = props
  const { trueAt, shown } = readings
  const gap = look.slopes.gap
  const start = { x: box.x + gap, y: box.y }
  const turn = { x: box.x + box.width - gap, y: box.y + (box.height * legs.there) / legs.whole }
  const end = { x: start.x, y: box.y + box.height }
  const share = flight && Math.min(1, (at - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt))
  const isFooled = trueAt.length > 3 && Math.abs(tripsOf(readings).error) > legs.whole / 12
  const answer = timeOfDay(shown[2] ?? 0, dial)
  const ways = [
    { from: start, to: turn, color: FRIEND, text: look.question, rest: 0.44 },
    { from: { ...turn, y: turn.y + gap * 0.55 }, to: end, color: SERVER, text: answer, rest: 0.56 },
  ]
  return (
    <>
      {isFooled && <Stroke d={`M${start.x} ${box.y + box.height / 2}H${turn.x}`} color="var(--pink)" dash="4 9" />}
      {ways.slice(0, trueAt.length > 2 ? 2 : 1).map((way, i) => (
        <Way key={way.color} {...way} {...{ look, share, size }} isHere={trueAt.length > 2 * i + 1} />
      ))}
      <Tapes {...props} isFooled={isFooled} />
    </>
  )
}

interface WayProps {
  from: Point
  to: Point
  /** How far the letter has travelled, and where it is shown once it has arrived. */
  share: number | undefined
  rest: number
  color: string
  text: string
  isHere: boolean
  look: Look
  size: number
}

function Way({ from, to, share, rest, color, text, isHere, look, size }: WayProps) {
  const head = between(from, to, isHere ? 1 : (share ?? 0))
  const { x, y } = between(from, to, isHere ? rest : clamp(share ?? 0, rest - 0.22, rest))
  const transform = `translate(${x}px, ${y}px)`
  return (
    <>
      <Stroke d={pathThrough([from, to])} color={color} width={look.arrow.width} dash="0 12" opacity={0.4} />
      {(isHere || (share ?? 0) > 0.05) && <Arrow {...look.arrow} {...{ from, color }} to={head} />}
      {(isHere || share !== undefined) && (
        <g className={isHere ? 'clocks-glides' : undefined} style={{ transform }} data-flying={!isHere || undefined}>
          <Letter {...{ text, color }} size={text === '' ? 7 : size} />
        </g>
      )}
    </>
  )
}
