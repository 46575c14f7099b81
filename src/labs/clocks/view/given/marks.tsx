import { Arrow, bent, between, distance, hueColor, type Point, Tag, tagWidth, textWidth } from '../../../../ui/index.ts'
import type { PlacedEvent } from '../../protocol/diagram.ts'
import { type Grid, laneHue } from './sheet.ts'

export function Lifeline({ grid, lane, color = 'var(--line-strong)' }: { grid: Grid; lane: number; color?: string }) {
  return <Arrow from={grid.at(0.5, lane)} to={grid.at(grid.slots + 0.5, lane)} color={color} />
}

type StampTextProps = Point & { text: string; size: number; anchor?: 'start' | 'middle' }

/** A line of text in which each entry of a vector has its process's colour. */
export function StampText({ text, x, y, size, anchor = 'middle' }: StampTextProps) {
  return (
    <text x={x} y={y + 0.35 * size} style={{ fontSize: size, fontWeight: 700, textAnchor: anchor }}>
      {[...text.split(/(?<=\[)([\d,]+)/).entries()].map(([i, part]) =>
        i % 2 === 0
          ? part
          : [...part.split(/(?<=,)/).entries()].map(([lane, entry]) => (
              <tspan key={`${i} ${lane}`} fill={hueColor(laneHue(lane))}>
                {entry}
              </tspan>
            )),
      )}
    </text>
  )
}

/** A stamp on a plate, which keeps it readable over an arrow. */
function Stamp(props: StampTextProps) {
  const { text, x, y, size, anchor } = props
  const width = textWidth(text, size, 700)
  const pad = anchor === 'start' ? 1 : size / 5
  const left = x - pad - (anchor === 'start' ? 0 : width / 2)
  return (
    <>
      <rect x={left} y={y - 0.6 * size} width={width + 2 * pad} height={1.2 * size} rx={6} fill="var(--panel)" />
      <StampText {...props} />
    </>
  )
}

interface MessageArrowProps {
  grid: Grid
  from: PlacedEvent
  to: PlacedEvent
  all: readonly PlacedEvent[]
  color: string
  dashed?: boolean
}

/** It bends around an event that lies in its way, which would look like its receiver. */
export function MessageArrow({ grid, from, to, all, color, dashed }: MessageArrowProps) {
  const placeOf = ({ slot, lane }: PlacedEvent) => grid.at(slot, lane)
  const start = placeOf(from)
  const end = placeOf(to)
  const isBlocked = all.some((event) => {
    const share = (event.lane - from.lane) / (to.lane - from.lane)
    return share > 0 && share < 1 && distance(between(start, end, share), placeOf(event)) < grid.size / 2
  })
  const way = isBlocked ? { route: bent(start, end, (3 * grid.size) / distance(start, end)) } : { from: start, to: end }
  return <Arrow {...way} gap={grid.size / 2 + 8} width={grid.size / 8} {...{ color, dashed }} />
}

interface EventDotProps {
  grid: Grid
  event: PlacedEvent
  all: readonly PlacedEvent[]
  stamp: string
  color: string
  isRinged?: boolean
  hollow?: boolean
  dashed?: boolean
}

/** Whether a message leaves this lane before the event, and reaches an earlier lane after it. */
const isUnderArrow = ({ lane, slot }: PlacedEvent, all: readonly PlacedEvent[]): boolean =>
  all.some(
    (to) =>
      to.lane < lane &&
      to.slot > slot &&
      all.some((from) => from.name === to.from && from.lane === lane && from.slot < slot),
  )

/** An event's name around the origin, and its stamp on the side that its arrow leaves free. */
export function EventDot({ grid: { size, stampAt }, event, all, stamp, isRinged, ...look }: EventDotProps) {
  const partner = all.find(({ name, from }) => name === event.from || from === event.name)
  const side = (partner === undefined ? isUnderArrow(event, all) : partner.lane < event.lane) ? 1 : -1
  const place = stampAt(side, tagWidth(event.name, size) + 4)
  // Beside an upright lane, the stamp would cover the head of an arrow from the right.
  const drop = place.anchor === 'start' && event.from !== undefined && side < 0 ? 0.6 * size : 0
  return (
    <>
      <circle className="clocks-hit" r={size + 5} />
      {isRinged && <circle className="clocks-picked" r={tagWidth(event.name, size) / 2 + 4} />}
      <Tag text={event.name} size={size} {...look} />
      {stamp !== '' && <Stamp text={stamp} size={size} {...place} y={place.y + drop} />}
    </>
  )
}
