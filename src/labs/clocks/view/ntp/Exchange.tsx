import { type Micros, SECOND } from '../../../../base/units.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { add, between, type Box, type Point, unit } from '../../../../ui/stage/geometry.ts'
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
  narrow ? 112 : dial.isSlow ? Math.min(270, 90 + (whole / SECOND) * 18) : 250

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

/** The question and its answer as two slopes. Once a letter has arrived, its words and the time that it took label its arrow. */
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
    { from: start, to: turn, color: FRIEND, text: 'What time is it?', took: there },
    {
      from: turn,
      to: end,

      color: SERVER,
      text: `It is ${timeOfDay(shown[2] ?? 0, dial)}`,
      took: back,
    },
  ]
  return (
    <>
      {!narrow && <Wait {...props} />}
      {isDone && <Guess {...props} turn={turn} isFooled={isFooled} />}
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
  /** How far the letter has travelled. */
  share: number | undefined
  color: string
  text: string
  took: string | null
  isBack: boolean
  isHere: boolean
  narrow: boolean
  size: number
}

function Way({ from, to, share, color, text, took, isBack, isHere, narrow, size }: WayProps) {
  const width = narrow ? 2.5 : 4
  if (!isHere)
    return (
      <>
        <path className="clocks-line" d={segment(from, to)} stroke={color} strokeWidth={width} strokeDasharray="1 11" />
        {share !== undefined && (
          <Letter
            {...between(from, to, 0.28 + 0.4 * share)}
            {...{ text, color, size }}
            height={narrow ? 32 : size * 2.5}
          />
        )}
      </>
    )
  const { x, y } = between(from, to, isBack ? 0.56 : 0.44)
  const gap = narrow ? 11 : 17
  return (
    <>
      <Arrow {...{ from, color, width, gap }} to={add(to, unit(from, to), gap - 9)} />
      <g transform={`translate(${x} ${y + size * (isBack ? 1.5 : took === null ? -0.7 : -1.9)})`}>
        <text className="clocks-label clocks-strong">“{text}”</text>
        <text
          className="clocks-label clocks-strong"
          y={size * 1.25}
          x={isBack ? 0 : size * 0.4}
          style={{ fill: color }}
        >
          {took !== null && `${took} ${isBack ? 'back' : 'there'}`}
        </text>
      </g>
    </>
  )
}

/** The two lines of time. The friend can measure only its own: from asking to hearing. */
function Wait({ box: { x, y, width, height }, readings, legs, at, dial }: ExchangeProps) {
  const { trueAt, shown } = readings
  const { there, back } = tripsOf(readings)
  const waited = trueAt.length > 3 ? there + back : at - (trueAt[0] ?? 0)
  const text = spanText(waited, dial)
  const seconds = dial.isSlow ? Math.round(legs.whole / SECOND) : 1
  return (
    <>
      <path className="clocks-line" d={`M${x + width} ${y}v${height}`} stroke={SERVER} strokeWidth={8} opacity={0.3} />
      <path d={`M${x - 4} ${y}v${height}`} stroke="var(--line)" strokeWidth={10} />
      <path
        d={`M${x - 4} ${y}v${height * Math.min(1, waited / legs.whole)}`}
        stroke={FRIEND}
        strokeWidth={10}
        strokeDasharray={`${height / seconds - 3} 3`}
      />
      <text className="clocks-label mid" x={x - 4} y={y - 14}>
        time ↓
      </text>
      {dial.isSlow &&
        [shown[0], shown[3]].map(
          (time, i) =>
            time !== undefined && (
              <text
                key={time}
                className="clocks-label end"
                x={x - 18}
                y={y + (i === 0 ? 16 : height - 3)}
                style={{ fill: FRIEND }}
              >
                {timeOfDay(time, dial).slice(5)}
              </text>
            ),
        )}
      <g transform={`translate(${x - 18} ${y + height / 2})`}>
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

/** The friend guesses that the server answered halfway through the wait. The gap to the real moment is its error. */
function Guess({ box, narrow, readings, dial, turn, isFooled }: ExchangeProps & { turn: Point; isFooled: boolean }) {
  const { error } = tripsOf(readings)
  const half = box.y + box.height / 2
  const label = (y: number, text: string, fill: string) => (
    <text className="clocks-label" x={turn.x + 16} y={y} dy="0.34em" style={{ fill, fontWeight: 600 }}>
      {narrow ? null : text}
    </text>
  )
  const isRoomy = Math.abs(turn.y - half) > 70
  return (
    <>
      <path d={`M${box.x + 6} ${half}H${turn.x}`} stroke="var(--line-strong)" strokeWidth={2} strokeDasharray="6 6" />
      {isFooled && <path d={`M${turn.x} ${half}V${turn.y}`} stroke="#f5b921" strokeWidth={narrow ? 8 : 16} />}
      <circle cx={turn.x} cy={half} r={narrow ? 4 : 8} fill="var(--panel)" stroke={FRIEND} strokeWidth={3} />
      {label(half - (isFooled && !isRoomy ? Math.sign(error) * 8 : 0), isFooled ? 'guess' : 'halfway', FRIEND)}
      {isFooled &&
        label(
          isRoomy ? (half + turn.y) / 2 : turn.y,
          spanText(error, dial) + (dial.isSlow ? ' off' : ''),
          'var(--warn)',
        )}
      {isRoomy && label(turn.y, 'really', SERVER)}
    </>
  )
}
