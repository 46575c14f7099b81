import { inset, middleOf, type Room, type Standing } from '../../../../ui/index.ts'
import { CHIPS_HEIGHT, chipSpots } from '../parts/Chips.tsx'
import { divide, type RackPlace, type RackLayout, rackLayout } from '../parts/rack-layout.ts'
import { PAIRS } from '../../view-model/boots.ts'

interface Arrangement {
  /** The number of logs, and the index of the coordinator's among them. */
  count: number
  desk: number
  tabs: number
  /** Each rack has one large shelf for each pair of boots. */
  isPaired: boolean
  /** The servers stand in a row below everything else. */
  hasChips: boolean
}

/** The room that a server takes as a robot with words. With less, it is a chip. */
const HOST = { width: 190, height: 31 }

/** The distance between two such robots. Their row leaves room for the producer's name. */
export const hostPitch = (width: number, servers: number): number => (width - 220) / servers

/** Racks on both sides of the coordinator, who sits at a desk. */
export function transactionLayout(room: Room, arrangement: Arrangement, all: readonly Standing[]): RackLayout {
  const { count, desk, tabs, isPaired, hasChips } = arrangement
  const servers = all.filter(({ beside }) => beside === null)
  const pitch = hostPitch(room.width, servers.length)
  const hasRobots = !room.narrow && pitch >= HOST.width && room.height >= 440
  const below = hasRobots ? HOST.height : CHIPS_HEIGHT / (room.narrow ? 1 : 2)
  const above = { ...room, height: room.height - (hasChips ? below : 0) }
  const layout = rackLayout(above, all, count, tabs, { headroom: 44, side: room.width < 1100 ? 208 : 256 })
  const { area, unit, ground, narrow } = layout
  const bays = divide(area, count, 'x', count > 3 || narrow ? 8 : 36 * unit)
  const racks = layout.racks.map((rack, i): RackPlace => {
    const bay = bays[i] ?? area
    const size = Math.min(124 * unit, bay.width * 0.52)
    const keeper = { x: middleOf(bay).x, y: ground - Math.max(48, size * 0.8) - size * 0.04, size }
    if (i === desk) return { ...rack, box: bay, keeper }
    const box = inset(bay, Math.max(0, (bay.width - Math.max(124, 214 * unit)) / 2), 0)
    const sign = { ...rack.sign, x: box.x, width: box.width }
    const top = sign.y + sign.height + 7
    const height = ground - 22 * unit - top
    const inner = inset({ ...box, y: top, height }, Math.max(6, 13 * unit), 0)
    const shelves = isPaired ? PAIRS : Math.max(3, Math.floor(height / Math.max(40, 68 * unit)))
    return { box, sign, keeper, slots: divide(inner, shelves, 'y', Math.max(9, 15 * unit)).toReversed() }
  })
  const line = { x: narrow ? 8 : 100, y: room.height - CHIPS_HEIGHT / 2, width: room.width - (narrow ? 16 : 200) }
  const hosts = hasRobots
    ? servers.map(({ id }, i) => [id, { x: 200 + i * pitch, y: room.height - 27, r: 21 }] as const)
    : chipSpots(all, line)
  // Heal stays on the floor.
  const floor = narrow ? area : { ...area, y: ground + 4, height: 28 }
  const spots = new Map([...layout.spots, ...(hasChips ? hosts : [])])
  // The racks change brokers, so no single wall could part the sides.
  return { ...layout, ...room, racks, area: floor, spots, hasSideLetters: true }
}
