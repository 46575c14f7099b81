import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, type Point } from '../../../../ui/stage/geometry.ts'
import { curved, inset, middleOf, type Plan, type Room, type Route } from '../../../../ui/stage/scene/plan.ts'
import { divide, spotOf } from '../parts/log-plan.ts'

/** Partitions, the group and its coordinator: from left to right, or from top to bottom if narrow. */
export interface GroupPlan extends Plan {
  narrow: boolean
  card: Box
  /** A partition's lane, its slots, and the point where its ribbon starts. */
  lanes: readonly { box: Box; slots: readonly Box[]; port: Point }[]
  group: Box
  members: ReadonlyMap<ProcessId, Box>
  coordinator: Box
  chips: Box
}

export function groupPlan(room: Room, partitions: number, ids: readonly ProcessId[], top: number): GroupPlan {
  const { seats, ...rest } = room.narrow ? stacked(room, partitions, top) : sideBySide(room, partitions, top)
  const boxes = divide(seats, ids.length, room.narrow ? 'x' : 'y', room.narrow ? 6 : 8).map((box) =>
    room.narrow
      ? inset(box, Math.max(0, box.width - 170) / 2, 0)
      : inset(box, 0, Math.max(0, box.height - 120, box.height * 0.1) / 2),
  )
  const members = new Map(boxes.map((box, i) => [ids[i] as ProcessId, box]))
  return { ...rest, narrow: room.narrow, members, spots: new Map([...members].map(([id, box]) => [id, spotOf(box)])) }
}

function sideBySide({ width, height }: Room, count: number, top: number) {
  const isLow = height - top < 480
  const margin = width < 1100 ? 14 : 24
  const card = { x: margin, y: top + (isLow ? 4 : 16), width: width * 0.486, height: height - top - (isLow ? 12 : 44) }
  const [head, foot] = isLow ? [36, 32] : [62, 54]
  const lanes = divide({ ...card, y: card.y + head, height: card.height - head - foot }, count, 'y', 0).map((box) => {
    const tall = clamp(box.height - 14, 14, 46)
    const strip = { x: box.x + 84, y: middleOf(box).y - tall / 2 + 2, width: box.width - 184, height: tall }
    const slots = divide(strip, clamp(Math.floor(strip.width / (isLow ? 46 : 54)), 4, 12), 'x', 8)
    return { box, slots, port: { x: box.x + box.width, y: middleOf(box).y + 2 } }
  })
  const side = clamp(width * 0.125, 132, 180)
  const wide = clamp(width * 0.2, 190, 284)
  const group = { ...card, x: width - side - wide, width: wide }
  const pad = wide > 240 ? 24 : 12
  const seats = { x: group.x + pad, y: card.y + head, width: wide - 2 * pad, height: card.height - head - foot }
  const coordinator = { x: width - side + 6, y: card.y + card.height * 0.08, width: side - 12, height: 112 }
  return { card, lanes, group, seats, coordinator, chips: { ...coordinator, y: card.y + card.height - 58 } }
}

function stacked({ width, height }: Room, count: number, top: number) {
  const group = { x: 6, y: height - 166, width: width - 12, height: 112 }
  const card = { x: 6, y: top + 2, width: width - 12, height: group.y - top - (height > 520 ? 84 : 60) }
  const lanes = divide({ ...inset(card, 6, 0), y: card.y + 34, height: card.height - 34 }, count, 'x', 0).map((box) => {
    const wide = Math.min(38, box.width - 6)
    const strip = { x: middleOf(box).x - wide / 2, y: box.y + 30, width: wide, height: box.height - 68 }
    const slots = divide(strip, clamp(Math.floor(strip.height / 25), 3, 12), 'y', 5)
    return { box, slots, port: { x: middleOf(box).x, y: box.y + box.height } }
  })
  const seats = { ...inset(group, 8, 0), y: group.y + 8, height: 76 }
  const coordinator = { x: 8, y: height - 42, width: 160, height: 38 }
  return { card, lanes, group, seats, coordinator, chips: { x: width - 120, y: height - 36, width: 116, height: 30 } }
}

/** The ribbon from a partition to its consumer. `seat` of `seats` keeps the ribbons of one consumer apart. */
export function ribbon({ narrow }: GroupPlan, port: Point, member: Box, seat: number, seats: number): Route {
  const room = narrow ? member.width : member.height
  const shift = (seat - (seats - 1) / 2) * Math.min(38, (room - 20) / Math.max(1, seats))
  const { x, y } = middleOf(member)
  return narrow ? curved(port, { x: x + shift, y: member.y }, 'y') : curved(port, { x: member.x, y: y + shift })
}

/** The path from the coordinator to a member, or to the group's edge for a consumer that has left. */
export function toMember({ narrow, coordinator, members, group }: GroupPlan, id: ProcessId): Route {
  const box = members.get(id) ?? group
  const from = narrow
    ? { x: coordinator.x + coordinator.width, y: middleOf(coordinator).y }
    : { x: middleOf(coordinator).x, y: coordinator.y + coordinator.height }
  const to = narrow ? { x: middleOf(box).x, y: box.y + box.height } : { x: box.x + box.width, y: middleOf(box).y }
  const bend = narrow ? { x: to.x, y: from.y } : { x: from.x, y: Math.max(to.y, from.y + 50) }
  const along = (axis: 'x' | 'y', t: number) =>
    (1 - t) ** 2 * from[axis] + 2 * t * (1 - t) * bend[axis] + t * t * to[axis]
  return (t) => ({ x: along('x', t), y: along('y', t) })
}
