import { type Micros, SECOND } from '../../../../base/units.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { between, type Box, type Point } from '../../../../ui/stage/geometry.ts'
import type { Dial, Readings } from '../../view-model/view-types.ts'
import { Arrow, segment } from '../diagram/Lanes.tsx'
import { Letter } from '../figures/Letter.tsx'
import { spanText, timeOfDay } from '../figures/times.ts'
import { FRIEND, SERVER, tripsOf } from './trips.ts'

/** The two ways' durations, as far as they are known or can be expected. */
export function legsOf({ trueAt }: Readings, flight: Flying | undefined, at: Micros, usual: Micros) {
  const [start = 0, turn = flight?.arrivesAt ?? at] = trueAt
  const end = trueAt[3] ?? (trueAt.length > 2 ? (flight?.arrivesAt ?? at) : turn + Math.min(usual, turn - start))
  return { there: turn - start, whole: Math.max(1, end - start) }
}

/** On a slow network, a longer wait makes a taller picture. */
export const heightOf = (whole: Micros, dial: Dial, narrow: boolean): number =>
  narrow ? 112 : dial.isSlow ? Math.min(270, 120 + (whole / SECOND) * 15) : 250

interface ExchangeProps {
  /** The question starts at its top left, and the answer ends at its bottom left. Time runs down. */
  box: Box
  narrow: boolean
  size: number
  name: string
  readings: Readings
  legs: ReturnType<typeof legsOf>
  /** The request or the reply, while it travels. */
  flight: Flying | undefined
  at: Micros
  dial: Dial
}

/** The question and its answer as two slopes. A letter that has arrived rests on its arrow, with the time that it took. */
export function Exchange(props: ExchangeProps) {
  const { box, narrow, size, readings, legs, flight, at, dial } = props
  const { trueAt, shown } = readings
  const { there, back, error } = tripsOf(readings)
  const isDone = trueAt.length > 3
  const isFooled = isDone && Math.abs(error) > legs.whole / 12
  const start = { x: box.x, y: box.y }
  const turn = { x: box.x + box.width, y: box.y + (box.height * legs.there) / legs.whole }
  const end = { x: box.x, y: box.y + box.height }
  const share = flight && Math.min(1, (at - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt))
  const ways = [
    { from: start, to: turn, rest: isFooled ? 0.3 : 0.38, color: FRIEND, text: 'What time is it?', took: there },
    {
      from: turn,
      to: end,
      rest: isFooled ? 0.42 : 0.62,
      color: SERVER,
      text: `It is ${timeOfDay(shown[2] ?? 0, dial)}`,
      took: back,
    },
  ]
  return (
    <>
      {!narrow && (
        <Wait
          box={box}
          text={spanText(isDone ? there + back : at - (trueAt[0] ?? 0), dial)}
          share={isDone ? 1 : (at - (trueAt[0] ?? 0)) / legs.whole}
        />
      )}
      {isFooled && <Guess {...props} turn={turn} />}
      {ways.slice(0, trueAt.length > 2 ? 2 : 1).map((way, i) => (
        <Way
          key={way.color}
          {...way}
          {...{ narrow, size, share }}
          isBack={i === 1}
          isHere={trueAt.length > 2 * i + 1}
          took={isDone ? spanText(way.took, dial) : null}
        />
      ))}
      {trueAt.length > 1 && <circle cx={turn.x} cy={turn.y} r={narrow ? 4 : 8} fill={SERVER} />}
    </>
  )
}

interface WayProps {
  from: Point
  to: Point
  /** How far along the arrow the letter rests, and how far it is while it travels. */
  rest: number
  share: number | undefined
  color: string
  text: string
  took: string | null
  isBack: boolean
  isHere: boolean
  narrow: boolean
  size: number
}

function Way({ from, to, rest, share, color, text, took, isBack, isHere, narrow, size }: WayProps) {
  const letter = between(from, to, isHere ? rest : 0.28 + 0.44 * (share ?? 0))
  const width = narrow ? 2.5 : 4
  return (
    <>
      {isHere ? (
        <Arrow {...{ from, to, color, width }} gap={narrow ? 11 : 17} />
      ) : (
        <path className="clocks-line" d={segment(from, to)} stroke={color} strokeWidth={width} strokeDasharray="1 11" />
      )}
      {(isHere || share !== undefined) && (
        <Letter {...letter} {...{ text, color, size }} height={narrow ? 32 : size * 2.5} />
      )}
      {took !== null && (
        <text
          className="clocks-label clocks-strong mid"
          x={letter.x + size}
          y={letter.y + (isBack ? 1 : -1) * size * (narrow ? 1.7 : 2.2)}
          dy="0.34em"
          style={{ fill: color }}
        >
          {took} {isBack ? 'back' : 'there'}
        </text>
      )}
    </>
  )
}

/** The two lines of time. The friend can measure only its own: from asking to hearing. */
function Wait({ box: { x, y, width, height }, text, share }: { box: Box; text: string; share: number }) {
  return (
    <>
      <path className="clocks-line" d={`M${x + width} ${y}v${height}`} stroke="var(--green-soft)" strokeWidth={10} />
      <path className="clocks-line" d={`M${x - 8} ${y}v${height}`} stroke="var(--line)" strokeWidth={10} />
      <path
        className="clocks-line"
        d={`M${x - 8} ${y}v${height * Math.min(1, share)}`}
        stroke={FRIEND}
        strokeWidth={10}
      />
      <g transform={`translate(${x - 22} ${y + height / 2})`}>
        <text className="clocks-label end" y={-8}>
          wait
        </text>
        <text className="clocks-figure end" y={20} style={{ fontSize: text.length > 4 ? 21 : 26, fill: FRIEND }}>
          {text}
        </text>
      </g>
    </>
  )
}

/** The way back as the friend guesses it, from halfway through the wait, and the gap to the real one. */
function Guess({ box, narrow, name, readings, dial, turn }: ExchangeProps & { turn: Point }) {
  const { there, back, error } = tripsOf(readings)
  const [half, end] = [
    { x: turn.x, y: box.y + box.height / 2 },
    { x: box.x, y: box.y + box.height },
  ]
  return (
    <>
      <path className="clocks-excess" d={`${segment(end, half)}V${turn.y}z`} />
      <path d={segment(end, half)} stroke="var(--warn)" strokeWidth={2} strokeDasharray="7 6" />
      {!narrow && (
        <g style={{ fontWeight: 650 }}>
          <text
            className="clocks-label end"
            x={turn.x - 12}
            y={half.y + (error > 0 ? -14 : 34)}
            style={{ fill: 'var(--warn)' }}
          >
            {name}’s guess: {spanText((there + back) / 2, dial)}
          </text>
          <path
            className="clocks-line"
            d={`M${turn.x + 12} ${half.y}h6V${turn.y}h-6`}
            stroke="var(--warn)"
            strokeWidth={2}
          />
          <text
            className="clocks-label"
            x={turn.x + 24}
            y={(half.y + turn.y) / 2}
            dy="0.34em"
            style={{ fill: 'var(--warn)' }}
          >
            {spanText(error, dial)}
          </text>
        </g>
      )}
    </>
  )
}
