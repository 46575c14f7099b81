import type { Micros } from '../../../../base/units.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import type { Box, Point } from '../../../../ui/stage/geometry.ts'
import { bent, pathOf, type Route } from '../../../../ui/stage/scene/plan.ts'
import type { Dial, Readings } from '../../view-model/view-types.ts'
import { Arrow } from '../diagram/Lanes.tsx'
import { Letter } from '../figures/Letter.tsx'
import { isOff, spanText, timeOfDay } from '../figures/times.ts'
import { FRIEND, SERVER, tripsOf } from './trips.ts'

export interface ExchangeProps {
  box: Box
  narrow: boolean
  size: number
  name: string
  readings: Readings
  /** The request or the reply, while it travels. */
  flight: Flying | undefined
  at: Micros
  dial: Dial
}

/** The question and its answer, each on its own path. A letter that has arrived rests in the middle of it. */
export function Letters({ box, narrow, size, readings: { trueAt, shown }, flight, at, dial }: ExchangeProps) {
  const [upper, lower] = narrow ? [box.y + 19, box.y + 60] : [box.y + 76, box.y + 136]
  const [left, right] = [box.x + 8, box.x + box.width - 8]
  const bend = narrow ? 0 : 26 / box.width
  const share = flight && Math.min(1, (at - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt))
  const legs = [
    { route: bent({ x: left, y: upper }, { x: right, y: upper }, bend), color: FRIEND, text: 'What time is it?' },
    {
      route: bent({ x: right, y: lower }, { x: left, y: lower }, bend),
      color: SERVER,
      text: `It is ${timeOfDay(shown[2] ?? 0, dial)}`,
    },
  ]
  const margin = (size * 7.4) / box.width
  return legs.slice(0, trueAt.length > 2 ? 2 : 1).map(({ route, color, text }, i) => {
    const isHere = trueAt.length > 2 * i + 1
    const done = isHere ? 1 : (share ?? 0)
    return (
      <g key={color}>
        <Path route={route} color={color} done={done} narrow={narrow} />
        {(isHere || share !== undefined) && (
          <Letter
            {...route(isHere ? 0.5 : margin + done * (1 - 2 * margin))}
            {...{ text, color }}
            {...(narrow ? { size, height: 34 } : { size: size + 2 })}
          />
        )}
      </g>
    )
  })
}

function Path({ route, color, done, narrow }: { route: Route; color: string; done: number; narrow: boolean }) {
  const width = narrow ? 2.5 : 4
  if (done < 1)
    return <path className="clocks-line" d={pathOf(route)} stroke={color} strokeWidth={width} strokeDasharray="1 11" />
  return (
    <>
      <path className="clocks-line" d={pathOf(route, 0, 0.95)} stroke={color} strokeWidth={width} />
      <Arrow
        from={route(0.94)}
        to={route(1 + (narrow ? 11 : 18) / 600)}
        color={color}
        gap={narrow ? 11 : 18}
        width={width}
      />
    </>
  )
}

/**
 * The friend's wait as a bar. Once the answer is back, it shows the two true delays, and the half that the friend takes
 * for the way back.
 */
export function RoundTrip({ box, narrow, name, readings, flight, at, dial }: ExchangeProps) {
  const [start = 0, turn = flight?.arrivesAt ?? at, , end] = readings.trueAt
  const [width, height] = narrow ? [box.width - 8, 22] : [Math.min(box.width - 24, 540), 40]
  const { there, back } = tripsOf(readings)
  // Until the answer is sent, leave it as much room as the question takes.
  const expected = readings.trueAt.length > 2 && flight ? flight.arrivesAt : Math.max(at, 2 * turn - start)
  const x = (time: Micros) => (Math.max(0, time - start) / Math.max(1, (end ?? expected) - start)) * width
  const part = (from: number, to: number, color: string, text: string) => (
    <>
      <rect x={from + 1} width={Math.max(0, to - from - 2)} height={height} rx={10} fill={color} />
      {to - from > text.length * (narrow ? 7.5 : 10.5) && (
        <text
          className="clocks-label clocks-strong mid"
          x={(from + to) / 2}
          y={height / 2}
          dy="0.36em"
          style={{ fill: 'var(--on-strong)' }}
        >
          {text}
        </text>
      )}
    </>
  )
  const word = (time: Micros, way: string) =>
    `${spanText(time, dial)}${dial.isSlow || time > (there + back) / 4 ? ` ${way}` : ''}`
  return (
    <g transform={`translate(${box.x + (box.width - width) / 2} ${box.y + (narrow ? 104 : 250)})`}>
      <text className="clocks-label clocks-strong mid" x={width / 2} y={narrow ? -6 : -14}>
        {end === undefined
          ? `${name} has waited ${spanText(at - start, dial)}`
          : `Round trip: ${spanText(there + back, dial)}`}
      </text>
      <rect width={width} height={height} rx={10} fill="var(--grey-soft)" />
      {end === undefined ? (
        part(0, Math.min(width, x(at)), 'var(--line-strong)', '')
      ) : (
        <>
          {part(0, x(turn), FRIEND, word(there, 'there'))}
          {part(x(turn), width, SERVER, word(back, 'back'))}
          <Half x={width / 2} y={height + 6} turn={x(turn) - width / 2} {...{ readings, narrow, dial }} />
        </>
      )}
    </g>
  )
}

/** A bracket under the second half of the bar. `turn` is how far from the middle the server really answered. */
function Half(props: Point & { turn: number } & Pick<ExchangeProps, 'readings' | 'narrow' | 'dial'>) {
  const { x, y, turn, readings, narrow, dial } = props
  const { there, back, error } = tripsOf(readings)
  const [isWrong, depth] = [isOff(error, dial), narrow ? 5 : 10]
  return (
    <g transform={`translate(${x} ${y})`}>
      {isWrong && <rect className="clocks-excess" x={Math.min(0, turn)} width={Math.abs(turn)} height={depth} />}
      <path className="clocks-line" d={`M0 0v${depth}H${x}V0`} stroke="var(--ink)" strokeWidth={2} />
      <text
        className={`clocks-label clocks-strong ${isWrong && !dial.isSlow ? 'end' : 'mid'}`}
        x={isWrong && !dial.isSlow ? x : x / 2}
        y={narrow ? 20 : 34}
      >
        half: {spanText((there + back) / 2, dial)}
        {isWrong && (
          <tspan fill="var(--warn)">{` (${spanText(error, dial)} too ${error > 0 ? 'much' : 'little'})`}</tspan>
        )}
      </text>
    </g>
  )
}
