import { curveBumpX, curveBumpY, line } from 'd3'
import { m } from 'framer-motion'
import { plural } from '../../../../kit/index.ts'
import { clamp, Label } from '../../../../ui/index.ts'
import { nameOf } from '../caption.ts'
import { idOf, type Order } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'
import type { Placed } from './Lanes.tsx'
import type { DiagramSheet } from './sheet.ts'

const REGIONS = [
  { order: 'before', name: 'Happened before', short: 'Before', link: 'could influence', color: 'var(--violet)' },
  { order: 'neither', name: 'Concurrent', short: 'Concurrent', link: 'independent of', color: 'var(--ink)' },
  { order: 'after', name: 'Happened after', short: 'After', link: 'could know of', color: 'var(--gold)' },
] as const

/** Shades the past and the future of the chosen event. Everything between the two is concurrent with it. */
export function Cones({ placed, subject }: { placed: Placed<DiagramSheet>; subject: Subject }) {
  const { first, relations } = subject
  if (first === undefined || !subject.isShaded) return null
  const orders = [...relations.values()]
  const shade = (order: Order, fill: string) => (
    <m.path initial={false} animate={{ d: cone(placed, subject, order) }} fill={fill} opacity={0.6} />
  )
  const Name = placed.sheet.across === 'x' ? NameBeside : NameBelow
  return (
    <>
      {shade('before', 'var(--violet-soft)')}
      {shade('after', 'var(--gold-soft)')}
      {REGIONS.map((region, i) => (
        <Name
          key={region.order}
          region={region}
          sheet={placed.sheet}
          along={placed.sheet.length * (0.155 + 0.345 * i)}
          events={orders.filter((order) => order === region.order).length}
          subject={nameOf(first).slice(0, 20)}
        />
      ))}
    </>
  )
}

interface NameProps {
  region: (typeof REGIONS)[number]
  sheet: DiagramSheet
  along: number
  events: number
  subject: string
}

function NameBeside({ region: { short, color }, sheet: { frame }, along, events }: NameProps) {
  const place = { x: frame.x + 7, y: frame.y + along, anchor: 'start' } as const
  return <Label {...place} text={`${short}\n${events}`} size={14} lines={2} weight={700} color={color} />
}

function NameBelow({ region, sheet: { frame, length }, along, events, subject }: NameProps) {
  const { name, short, link, color } = region
  const x = frame.x + along
  const bottom = frame.y + frame.height
  const count = plural(events, 'event')
  const title = length < 640 ? short : name
  if (frame.height < 480) return <Label text={`${title}: ${count}`} {...{ x, color }} y={bottom - 17} weight={700} />
  const [text, note] = length > 880 ? [`${count} ${name.toLowerCase()}`, `${link} ${subject}`] : [title, count]
  return (
    <>
      <Label {...{ text, x, color }} y={bottom - 48} size={18} weight={700} />
      <Label text={note} x={x} y={bottom - 25} size={14} color="var(--dim)" />
    </>
  )
}

/** A cone's edge crosses each lane between the last event inside it and the first outside. */
function cone({ sheet, events, along }: Placed<DiagramSheet>, { first, relations }: Subject, order: Order): string {
  const { friends, length, edges, at } = sheet
  const isUpright = sheet.across === 'x'
  const isPast = order === 'before'
  const [end, outwards] = isPast ? [-2, 1] : [length + 2, -1]
  const apex = Math.max(-2, first === undefined ? 0 : along(first))
  const crossings = friends.map((friend) => {
    if (friend === first?.friend) return apex
    const own = events.filter((event) => event.friend === friend)
    const fromEnd = isPast ? own : own.toReversed()
    const count = fromEnd.findLastIndex((event) => relations.get(idOf(event)) === order) + 1
    const inside = fromEnd[count - 1]
    const outside = fromEnd[count]
    if (inside === undefined && !isPast) return end
    if (inside === undefined)
      return Math.max(-2, Math.min(outside === undefined ? length : along(outside) - 34, apex * 0.45))
    const room = outside === undefined ? 44 : Math.min(44, Math.abs(along(outside) - along(inside)) / 2)
    return Math.max(-2, along(inside) + outwards * room)
  })
  // The edge that carries the labels is divided roughly into thirds, so that each label lies in its region.
  const nearest = (isUpright ? crossings[0] : crossings.at(-1)) ?? end
  const third = isPast ? clamp(nearest, length * 0.31, length * 0.36) : clamp(nearest, length * 0.66, length * 0.7)
  const lanes = crossings.map((crossing, lane) => at(crossing, lane))
  const labels = (sheet.frame.height < 480 ? 30 : 68) / sheet.pitch
  const points = isUpright
    ? [at(third, edges[0]), at(third, -28 / sheet.pitch), ...lanes, at(crossings.at(-1) ?? end, edges[1])]
    : [at(crossings[0] ?? end, edges[0]), ...lanes, at(third, edges[1] - labels), at(third, edges[1])]
  const edge = line().curve(isUpright ? curveBumpX : curveBumpY)(points.map(({ x, y }) => [x, y]))
  const a = at(end, edges[1])
  const b = at(end, edges[0])
  return `${edge}L${a.x},${a.y}L${b.x},${b.y}Z`
}
