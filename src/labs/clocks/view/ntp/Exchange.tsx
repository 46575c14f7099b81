import { scaleLinear } from 'd3'
import { type Micros, MS } from '../../../../base/units.ts'
import { capitalize } from '../../../../kit/text.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { between, type Box, type Point } from '../../../../ui/stage/geometry.ts'
import { Card, Pill } from '../../../../ui/stage/scene/shapes.tsx'
import type { Readings } from '../../view-model/view-types.ts'
import { Arrow, segment } from '../diagram/Lanes.tsx'
import { tripsOf } from './trips.ts'

export const FRIEND = 'var(--blue)'
export const SERVER = 'var(--orange)'

/** Whole milliseconds, with a true minus sign. */
export const millis = (t: Micros): string => String(Math.round(t / MS) || 0).replace('-', '−')

interface ExchangeProps {
  box: Box
  friend: string
  server: string | undefined
  readings: Readings | undefined
  flights: readonly Flying[]
  at: Micros
}

/** A request and its reply between two lanes, with the four clock readings. Distances along the lanes are true time. */
export function Exchange({ box, friend, server, readings, flights, at }: ExchangeProps) {
  const isRoomy = box.width > 560 && box.height > 340
  const [top, bottom] = [box.y + (isRoomy ? 96 : 58), box.y + box.height - (isRoomy ? 104 : 58)]
  const { trueAt = [], shown = [] } = readings ?? {}
  const flight = flights.findLast(({ type, from, to }) =>
    trueAt.length === 1
      ? type === 'TimeRequest' && from === friend && to === server
      : trueAt.length === 3 && type === 'TimeReply' && from === server && to === friend,
  )
  const [start = 0, arrival = flight?.arrivesAt ?? start] = trueAt
  // Until the reply is sent, leave it as much room as the request took.
  const end = trueAt[3] ?? (trueAt.length === 3 && flight ? flight.arrivesAt : 2 * arrival - start + MS)
  const margin = box.width > 560 ? 150 : 62
  const x = scaleLinear([start, Math.max(end, start + 1)], [box.x + margin, box.x + box.width - margin * 0.8]).clamp(
    true,
  )
  const points = trueAt.map((t, i) => ({ x: x(t), y: i === 0 || i === 3 ? bottom : top }))
  const [sent, received, replied, back] = points
  const lane = (y: number) => `M${box.x + 20} ${y}H${box.x + box.width - 20}`
  return (
    <g
      role="img"
      aria-label={`${capitalize(friend)} asks ${server}. ${shown.map((t, i) => `t${i} is ${millis(t)} ms`).join(', ')}`}
    >
      <Card {...box} rx={20} />
      <path className="clocks-bar" d={lane(top)} stroke={SERVER} />
      <path className="clocks-bar" d={lane(bottom)} stroke={FRIEND} />
      <text className="name" x={box.x + 20} y={top + 30} style={{ fill: SERVER }}>
        {server}
      </text>
      <text className="name" x={box.x + 20} y={bottom - (box.width > 560 ? 16 : 34)} style={{ fill: FRIEND }}>
        {capitalize(friend)}
      </text>
      {sent && received && (
        <Leg
          from={sent}
          to={received}
          color={FRIEND}
          name="request"
          took={(trueAt[1] ?? 0) - start}
          isRoomy={isRoomy}
        />
      )}
      {replied && back && (
        <Leg from={replied} to={back} color={SERVER} name="reply" took={end - (trueAt[2] ?? 0)} isRoomy={isRoomy} />
      )}
      {readings && back && <Halfway {...{ readings, friend, x, top, bottom }} />}
      {points.map((point, i) => (
        <Reading key={`t${i.toString()}`} point={point} index={i} value={shown[i] ?? 0} size={isRoomy ? 24 : 16} />
      ))}
      {flight !== undefined && (
        <Travelling
          flight={flight}
          at={at}
          from={points.at(-1) as Point}
          to={{ x: x(flight.arrivesAt), y: replied ? bottom : top }}
        />
      )}
    </g>
  )
}

function Travelling({ flight, at, from, to }: { flight: Flying; at: Micros; from: Point; to: Point }) {
  const head = between(from, to, Math.min(1, (at - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt)))
  const [color, text] = flight.type === 'TimeRequest' ? [FRIEND, 'time?'] : [SERVER, 't1, t2']
  return (
    <>
      <path d={segment(from, head)} stroke={color} strokeWidth={5} strokeLinecap="round" opacity={0.35} />
      <Pill {...head} color={color} text={text} />
    </>
  )
}

function Leg(props: { from: Point; to: Point; color: string; name: string; took: Micros; isRoomy: boolean }) {
  const { from, to, color, name, took, isRoomy } = props
  const { x, y } = between(from, to, 0.5)
  const isUp = to.y < from.y
  return (
    <>
      <Arrow from={from} to={to} color={color} gap={12} />
      <text
        className="note"
        x={x + (isUp ? -18 : 18)}
        y={y - 6}
        textAnchor={isUp ? 'end' : 'start'}
        style={{ fontSize: isRoomy ? 17 : 14 }}
      >
        {isRoomy && `${name}: `}
        {millis(took)} ms
      </text>
    </>
  )
}

/** The friend cannot see the two delays, and assumes that the server read its clock halfway. */
function Halfway(props: { readings: Readings; friend: string; x(time: Micros): number; top: number; bottom: number }) {
  const { readings, friend, x, top, bottom } = props
  const [t0 = 0, t1 = 0, t2 = 0, t3 = 0] = readings.trueAt
  const [s0 = 0, s1 = 0, s2 = 0, s3 = 0] = readings.shown
  const [assumed, real] = [x((t0 + t3) / 2), x((t1 + t2) / 2)]
  const [own, theirs] = [(s0 + s3) / 2, (s1 + s2) / 2]
  const error = Math.abs(tripsOf(readings).error)
  const isWrong = error >= MS
  const span = x(t3) - x(t0)
  const isRoomy = span > 360 && bottom - top > 200
  const middle = (assumed + real) / 2
  return (
    <>
      {isWrong && (
        <rect
          className="clocks-error"
          x={Math.min(assumed, real)}
          y={top}
          width={Math.abs(real - assumed)}
          height={bottom - top}
          style={{ opacity: 0.12 }}
        />
      )}
      <path
        className="clocks-halfway"
        d={`M${assumed} ${top + 14}V${bottom - (isRoomy ? 76 : 34)}M${assumed} ${bottom - 6}v20`}
      />
      {isWrong && <path className="clocks-dropped" d={`M${assumed} ${bottom - 14}v8m0-4H${real}m0-4v8`} />}
      <text
        className="name mid"
        x={middle}
        y={bottom - (isRoomy ? 48 : 18)}
        style={{ fill: 'var(--bad)', fontSize: isRoomy ? 24 : 15 }}
      >
        {isWrong ? `${millis(error)} ms error` : `${millis(Math.abs(own - theirs))} ms apart`}
      </text>
      {isRoomy && (
        <text className="note mid" x={middle} y={bottom - 24} style={{ fontSize: 16 }}>
          {isWrong
            ? 'the answer was not halfway'
            : `${capitalize(friend)} reads ${tenths(own)}, ${readings.server} reads ${tenths(theirs)}`}
        </text>
      )}
      <text className="note mid" x={assumed} y={bottom + 34} style={{ fontSize: isRoomy ? 17 : 14 }}>
        {span > 560 ? 'NTP assumes that the server answered halfway' : 'halfway'}
      </text>
    </>
  )
}

const tenths = (t: Micros): string => String(Math.round(t / 100) / 10).replace('-', '−')

function Reading({
  point: { x, y },
  index,
  value,
  size,
}: {
  point: Point
  index: number
  value: Micros
  size: number
}) {
  const isServer = index === 1 || index === 2
  const color = isServer ? SERVER : FRIEND
  const shift = isServer ? (index === 1 ? -10 : 10) : 0
  return (
    <g transform={`translate(${x} ${y})`}>
      <circle r={8} fill="var(--panel)" stroke={color} strokeWidth={3} />
      <text
        className="name"
        x={shift}
        y={isServer ? -22 : size + 18}
        textAnchor={['middle', 'end', 'start', 'middle'][index] as 'end'}
        style={{ fill: color, fontSize: size }}
      >
        t{index} = {millis(value)}
      </text>
    </g>
  )
}
