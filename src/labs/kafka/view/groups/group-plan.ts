import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, type Point } from '../../../../ui/stage/geometry.ts'
import { curved, middleOf, type Plan, type Room, type Route } from '../../../../ui/stage/scene/plan.ts'
import { divide, spotOf } from '../parts/log-plan.ts'

/** A partition as a conveyor belt. Records queue to the left of the gate, and are done to its right. */
export interface Belt {
  box: Box
  /** The belt's upper edge, its left end and its thickness. */
  y: number
  left: number
  thick: number
  gate: Point
  /** A record's height, and the distance between two. */
  size: number
  pitch: number
  /** Whether the name has a line of its own, above the records. */
  isTitled: boolean
}

/** The partitions on the left, and the group on the right. */
export interface GroupPlan extends Plan {
  narrow: boolean
  belts: readonly Belt[]
  group: Box
  members: ReadonlyMap<ProcessId, Box>
  coordinator: Box
  chips: Point
}

export function groupPlan(room: Room, partitions: number, ids: readonly ProcessId[], top: number): GroupPlan {
  const { width, height, narrow } = room
  const margin = narrow ? 8 : width < 1100 ? 24 : 40
  const edge = height - top < 480 || narrow ? 4 : 16
  const all = { x: margin, y: top + edge, width: width - 2 * margin, height: height - top - 2 * edge }
  const wide = narrow ? 96 : clamp(width * 0.335, 350, 490)
  const tall = Math.min(all.height - 26, partitions * 200)
  const lanes = {
    ...all,
    y: middleOf(all).y - tall / 2 - 8,
    width: all.width - wide - (narrow ? 26 : width * 0.055),
    height: tall,
  }
  const [head, foot] = narrow || all.height < 450 ? [30, 40] : [36, 48]
  const seats = all.height - head - foot
  const group = {
    x: width - margin - wide,
    y: middleOf(all).y - (seats + head + foot) / 2,
    width: wide,
    height: seats + head + foot,
  }
  const boxes = divide({ x: group.x + 8, y: group.y + head, width: wide - 16, height: seats }, ids.length, 'y', 6)
  const members = new Map(boxes.map((box, i) => [ids[i] as ProcessId, box]))
  return {
    narrow,
    belts: divide(lanes, partitions, 'y', 0).map((box) => beltIn(box, narrow)),
    group,
    members,
    coordinator: { x: group.x + 12, y: group.y + group.height - foot + 6, width: wide - 24, height: foot - 14 },
    chips: { x: margin, y: height - 16 },
    spots: new Map([...members].map(([id, box]) => [id, spotOf(box)])),
  }
}

function beltIn(box: Box, narrow: boolean): Belt {
  const isTitled = box.height >= 84
  const size = Math.round(clamp(box.height * (isTitled ? 0.34 : 0.4), 17, narrow ? 28 : 56))
  const pitch = Math.max(narrow ? 36 : 42, Math.round(size * 1.04))
  const y = Math.round(middleOf(box).y + size * (isTitled ? 0.62 : 0.3))
  const done = Math.max(2, Math.floor((box.width * (isTitled ? 0.22 : 0.3)) / pitch))
  const gate = { x: box.x + box.width - done * pitch - 12, y: y - size * (isTitled ? 1.55 : 1.2) }
  return { box, y, left: box.x + (isTitled ? 0 : 34), thick: Math.round(size * 0.34), gate, size, pitch, isTitled }
}

/** The height of a member's figure, and the middle of the ground that it stands on. */
export function figureIn(box: Box, narrow: boolean): Point & { size: number } {
  const size = narrow ? Math.max(16, Math.min(84, box.height - 38)) : Math.min(132, box.height - 16)
  const middle = middleOf(box)
  return narrow
    ? { x: middle.x, y: middle.y + size / 2 - 17, size }
    : { x: box.x + size * 0.95, y: middle.y + size / 2, size }
}

/** From a partition's gate to its consumer. `seat` of `seats` keeps the cables of one consumer apart. */
export function cable({ narrow }: GroupPlan, { gate, box }: Belt, member: Box, seat: number, seats: number): Route {
  const { x, y, size } = figureIn(member, narrow)
  const shift = (seat - (seats - 1) / 2) * Math.min(10, (size * 0.2) / seats)
  const bend = { x: box.x + box.width + (narrow ? 0 : 8), y: gate.y }
  const curve = curved(bend, { x: x - size * (narrow ? 0.1 : 0.8), y: y - size * (narrow ? 0.42 : 0.5) + shift })
  return (share) =>
    share < 0.25 ? { x: gate.x + (bend.x - gate.x) * share * 4, y: gate.y } : curve((share - 0.25) / 0.75)
}

/** The path from the coordinator to a member, or to the group's top for a consumer that has left. */
export function toMember({ narrow, coordinator, members, group }: GroupPlan, id: ProcessId): Route {
  const from = { x: coordinator.x + (narrow ? coordinator.width : 24), y: coordinator.y }
  const box = members.get(id)
  const to = box === undefined ? { x: from.x, y: group.y } : figureIn(box, narrow)
  return curved(from, { x: narrow ? from.x : to.x, y: to.y - 30 }, 'y')
}
