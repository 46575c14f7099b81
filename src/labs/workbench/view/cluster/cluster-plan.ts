import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { inset, middleOf, type Plan, ringIn, type Room, type Spot } from '../../../../ui/stage/scene/plan.ts'

/** The servers on a ring, or in rows if the room is low. Below them are the client and the inside of one server. */
export interface ClusterPlan extends Plan {
  isRow: boolean
  /** Too little room for large icons. */
  isSmall: boolean
  r: number
  servers: readonly Point[]
  client: Box
  inside: Box
}

/** `focus` is turned to the bottom of the ring. All clients share one figure. */
export function clusterPlan(room: Room, processes: readonly Standing[], focus: ProcessId): ClusterPlan {
  const { width, height } = room
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const isRow = height < 260
  const isSmall = height < 520 || width < 460
  const tall = isSmall ? 68 : 186
  const span = Math.min(width - 12, 560)
  const foot = { x: (width - span) / 2, y: height - tall - (isRow ? 4 : 14), height: tall }
  const client = { ...foot, width: span * (isSmall ? 0.33 : 0.3) }
  const inside = { ...foot, x: foot.x + client.width + 4, width: span - client.width - (isRow ? 4 : 14) }
  const top = isRow ? 4 : 76
  const area = { x: isRow ? 2 : 30, y: top, width: width - (isRow ? 4 : 60), height: foot.y - top - (isRow ? 10 : 28) }
  const { r, spots } = isRow ? inRows(area, ids) : onRing(area, ids, focus)
  const servers = [...spots.values()]
  const figure = { x: middleOf(client).x, y: client.y + (isSmall ? 14 : 30), r: 18 }
  for (const { id, beside } of processes) if (beside !== null) spots.set(id, figure)
  return { spots, area, isRow, isSmall, r, servers, client, inside }
}

function inRows(area: Box, ids: readonly ProcessId[]) {
  const rows = Math.ceil(Math.sqrt((ids.length * area.height) / area.width) - 0.2) || 1
  const columns = Math.ceil(ids.length / rows)
  const [dx, dy] = [area.width / columns, area.height / rows]
  const r = Math.min(33, dx / 2 - 2, dy / 2 - 1)
  const spot = (i: number): Spot => ({
    x: area.x + ((i % columns) + 0.5) * dx,
    y: area.y + (Math.floor(i / columns) + 0.5) * dy,
    r,
  })
  return { r, spots: new Map(ids.map((id, i) => [id, spot(i)])) }
}

function onRing(area: Box, ids: readonly ProcessId[], focus: ProcessId) {
  const across = Math.min(area.width, area.height * 1.2)
  const r = clamp(Math.min(across / 8, (across * 1.15) / ids.length), 4, ids.length === 1 ? 68 : 48)
  const first = Math.max(0, ids.indexOf(focus))
  const ring = ringIn(
    inset(area, ids.length < 5 && area.height > 320 ? 36 : 0),
    [...ids.slice(first), ...ids.slice(0, first)],
    r,
  )
  const centre = middleOf(area)
  // The ring starts at the top, so it is turned half way round.
  const turned = (id: ProcessId): Spot => {
    const { x, y } = ids.length === 1 ? centre : (ring.get(id) as Spot)
    return { x: 2 * centre.x - x, y: 2 * centre.y - y, r }
  }
  return { r, spots: new Map(ids.map((id) => [id, turned(id)])) }
}
