import { memo, useId } from 'react'
import { barOn, clipBar } from '../../base/space-time/bars.ts'
import { type TimeScale, xOf } from '../../base/space-time/time-scale.ts'
import type { LanePiece, Lanes, LaneSpan } from '../../features/narration/lanes.ts'
import { hueColor } from '../hue.ts'
import { type Row, type Rows, thickness } from './geometry/rows.ts'
import { crossesOf, type Segment, strandsOf } from './geometry/segments.ts'

interface LaneLinesProps {
  lanes: Lanes
  rows: Rows
  scale: TimeScale
  segments: readonly Segment[]
  /** Messages are drawn as columns of counts, and the lanes are thinner. */
  dense: boolean
}

/** The layer behind the marks: shaded spans, messages and lanes. */
export const LaneLines = memo(function LaneLines({ lanes, rows, scale, segments, dense }: LaneLinesProps) {
  const hatch = useId()
  const drawing = { lanes, rows, scale, dense, hatch }
  return (
    <>
      <defs>
        <pattern id={hatch} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <rect width="6" height="6" className="lane-hatch-ground" />
          <path d="M1 0V6" className="lane-hatch-line" />
        </pattern>
      </defs>
      {lanes.spans.map((span) => drawSpan(span, drawing))}
      {rows.list.map((row) => (
        <g key={row.id} data-lane={row.id}>
          {lanes.pieces.filter(({ process }) => process === row.id).map((piece) => drawPiece(piece, row, drawing))}
        </g>
      ))}
      <Messages segments={segments} />
    </>
  )
})

/** `hatch` is the id of the pattern for a process that is down. */
type Drawing = Omit<LaneLinesProps, 'segments'> & { hatch: string }

/** A span that is open at the end of the data extends to the edge. An overlay hides the unknown part. */
const endOf = (to: number, { lanes, scale }: Drawing): number => xOf(scale, to >= lanes.to ? scale.to : to)

function drawSpan({ process, type, from, to, links }: LaneSpan, drawing: Drawing) {
  const { rows, scale, hatch } = drawing
  const key = `${process} ${type} ${from}`
  const { x, width } = clipBar(xOf(scale, from), endOf(to, drawing), 0.5)
  if (process === null) {
    // A dotted line runs between neighbouring lanes that cannot reach each other.
    const lines = rows.list.flatMap(({ id, y, height }, i) => {
      const next = rows.list[i + 1]?.id
      const isCut = links.some(
        (link) => (link.from === id && link.to === next) || (link.from === next && link.to === id),
      )
      return isCut ? [`M${x} ${y + height / 2}h${width}`] : []
    })
    return (
      <g key={key}>
        <rect className="lane-cut" data-span="cut" x={x} y={0} width={width} height={rows.height} />
        <path className="lane-cut-line" d={lines.join('')} />
      </g>
    )
  }
  const row = rows.byId.get(process)
  if (row === undefined) return null
  const box = barOn(x, x + width, row.y, Math.max(8, row.height * 0.62))
  const fill = type === 'down' ? `url(#${hatch})` : undefined
  return <rect key={key} className="lane-span" data-span={type} data-lane={process} {...box} rx={2} fill={fill} />
}

function drawPiece(piece: LanePiece, row: Row, drawing: Drawing) {
  const { scale, dense } = drawing
  const x = xOf(scale, piece.from)
  const to = endOf(piece.to, drawing)
  if (to < x + 0.2) return null
  if (isBand(piece, row, dense)) {
    const box = { ...barOn(x, to, row.y, Math.min(22, row.height * 0.8)), rx: 5 }
    return (
      <rect key={piece.from} className="lane-band" data-weight={piece.weight} {...box} fill={hueColor(piece.hue)} />
    )
  }
  const strokeWidth = row.client ? 1 : thickness(dense ? 0 : row.height)[piece.weight]
  const line = { d: `M${x.toFixed(1)} ${row.y}H${to.toFixed(1)}`, stroke: hueColor(piece.hue), strokeWidth }
  return <path key={piece.from} className="lane-piece" data-weight={piece.weight} {...line} />
}

/** A special role, such as leader, is a band, if the lane is high enough. */
const isBand = ({ weight }: LanePiece, { height }: Row, dense: boolean): boolean =>
  weight !== 'thin' && height >= 11 && !dense

interface MessagesProps {
  segments: readonly Segment[]
  /** How many more are drawn beside these. */
  others?: number
}

/** One path per colour: thousands of elements would be slow. */
export const Messages = memo(function Messages({ segments, others = 0 }: MessagesProps) {
  const dense = Math.max(0.35, Math.min(1, 1.1 - segments.length / 3_000))
  const routine = segments.filter(({ message }) => message.routine === true)
  const data = segments.filter(({ message }) => message.routine !== true)
  const isMany = data.length > FEW / 2
  return (
    <>
      <g className="lane-messages" data-messages={segments.length} data-many={isMany || undefined} opacity={dense}>
        {strandsOf(routine).map(({ color, count, d }) => (
          <path key={`routine ${color}`} d={d} data-count={count} data-routine="" />
        ))}
        {strandsOf(data).map(({ color, count, d }) => (
          <path key={color} d={d} stroke={color} data-count={count} />
        ))}
      </g>
      <path className="lane-lost" data-routine="" d={crossesOf(routine)} />
      <path className="lane-lost" d={crossesOf(data, 3.5)} />
      {data.length + others <= FEW && <Ends segments={data} />}
    </>
  )
})

/** Arrival dots are drawn for up to this many messages. */
const FEW = 240

function Ends({ segments }: MessagesProps) {
  return segments.map(({ message, x2, y2, lost }) =>
    lost ? null : <circle key={message.id} cx={x2.toFixed(1)} cy={y2} r={2.6} fill={hueColor(message.hue)} />,
  )
}
