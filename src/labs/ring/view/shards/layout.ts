import type { ProcessId } from '../../../../kit/index.ts'
import {
  arcOver,
  type Box,
  clamp,
  gapsInRow,
  type Placed,
  type Layout,
  type Room,
  row,
  type Spot,
} from '../../../../ui/index.ts'
import type { Stand } from '../stage/Client.tsx'

export interface ShardsLayout extends Layout {
  /** Each server's part of the row. Its robot and its pile stand on the bottom edge. */
  cells: ReadonlyMap<ProcessId, Box>
  robot: number
  /** Whether a pile stands beside its server, or above it. */
  isBeside: boolean
  /** The place of each server's keys. */
  shelves: readonly Box[]
  alphabet: Box
  stand: Stand
  /** The other clients, above their servers. */
  others: ReadonlyMap<ProcessId, Stand>
  /** The line of the piles' legend. */
  legendY: number
  /** Whether the counts below a pile have two lines. */
  stacksCounts: boolean
}

/** The heights of a shelf's title and of each row of keys. */
export const SHELF = { title: 26, row: 21 }
/** The width that a robot takes beside its pile. */
export const ROBOT_ROOM = 120
const ALPHABET = 36
const FAN = 20

const NARROW = { counts: 42, left: 4, right: 4, top: 92, legendY: 74, rise: 10 }
const wide = (width: number, hasClients: boolean) => ({
  counts: 25,
  left: hasClients ? (width > 1000 ? 180 : 150) : 16,
  right: 16,
  top: 36,
  legendY: 19,
  rise: Infinity,
})

/** The client stands left of the servers if there is room, and else above them. */
function standIn(left: number, top: number, ground: number): Stand {
  if (left < 100) return { x: 38, y: 60, size: 52, speech: { x: 68, y: 8, width: 190, height: 52 } }
  const size = clamp((ground - top) * 0.5, 60, 130)
  return { x: left * 0.45, y: ground, size, speech: { x: 10, y: ground - size - 88, width: left - 12, height: 74 } }
}

const OTHER = { size: 72, room: 245 }

function othersIn(cells: ShardsLayout['cells'], clients: readonly Placed[]): [ProcessId, Stand][] {
  return [...cells].flatMap(([server, { x, y, height }]) => {
    const own = clients.filter(({ beside }) => beside === server).slice(0, height < OTHER.room ? 0 : 2)
    return own.map(({ id }, i): [ProcessId, Stand] => {
      const feet = { x: x + (ROBOT_ROOM * (i + 0.5)) / own.length, y: y + OTHER.size + (height - OTHER.room) / 4 }
      return [id, { ...feet, size: OTHER.size, speech: { ...feet, width: 0, height: 0 } }]
    })
  })
}

const spotOf = ({ x, y, size }: Stand): Spot => ({ x, y: y - size / 2, r: size / 3 })

const gapsOf = (ids: readonly ProcessId[], cells: readonly Box[], y: number) =>
  ids.length > 9 ? [] : gapsInRow(ids, (i) => ({ x: cells[i]?.x ?? 0, y }))

function arcBetween(a: Spot | undefined, b: Spot | undefined, lift: number, rise: number) {
  if (a === undefined || b === undefined) return null
  // A client above the servers sends from below its name.
  const endOf = ({ x, y }: Spot) => ({
    x,
    y: y < Math.max(a.y, b.y) - 2 * OTHER.size ? y + OTHER.size / 2 + 28 : y - lift,
  })
  return arcOver(endOf(a), endOf(b), Math.min(rise, Math.abs(a.x - b.x) * 0.2))
}

/** The rows of keys that leave the piles enough of this height. */
const rowsFor = (height: number): number => clamp(Math.floor((height - 150) / 90), 1, 3)

type Shown = Record<'hasRanges' | 'hasShelf' | 'hasClients' | 'hasOthers' | 'isSingle' | 'isCut', boolean>

export function layoutOf(
  { width, height, narrow }: Room,
  { hasShelf, hasClients, isSingle, hasRanges, hasOthers, isCut }: Shown,
  client: ProcessId | undefined,
  processes: readonly Placed[],
): ShardsLayout {
  const { counts, left, right, top, legendY, rise } = narrow ? NARROW : wide(width, hasClients)
  const alphabet = { x: left + 4, y: height - ALPHABET - 8, width: width - left - right - 8, height: ALPHABET }
  const deep = SHELF.title + 3 + SHELF.row * (rowsFor(height - top - counts) + (hasRanges ? 0 : 1))
  const shelfY = (hasRanges ? alphabet.y - FAN : height - 8) - deep
  const ground = (hasShelf ? shelfY : height - 12) - counts
  const ids = processes
    .filter(({ beside }) => beside === null)
    .slice(0, isSingle ? 1 : undefined)
    .map(({ id }) => id)
  const street = { x: left, y: top, width: width - left - right, height: ground - top }
  const boxes = row(street, ids.length, isSingle ? 640 : 440)
  const pitch = boxes[0]?.width ?? 0
  const isBeside = pitch >= 230
  const robot = Math.min(isBeside ? 88 : 60, pitch * (isBeside ? 0.36 : 0.8), (ground - top) * (isBeside ? 0.5 : 0.3))
  const cells = new Map(ids.map((id, i) => [id, boxes[i] as Box]))
  const spots = new Map<ProcessId, Spot>()
  for (const [id, cell] of cells)
    spots.set(id, { x: cell.x + (isBeside ? ROBOT_ROOM : pitch) / 2, y: ground - robot / 2, r: robot / 2 })
  const stand = standIn(left, top, ground)
  const others = new Map(othersIn(cells, hasOthers && isBeside ? processes.filter(({ id }) => id !== client) : []))
  for (const [id, other] of others) spots.set(id, spotOf(other))
  if (client !== undefined) spots.set(client, spotOf(stand))
  // A client that is not drawn borrows the first place, unless its messages could then seem to cross a cut.
  const endOf = (id: ProcessId) =>
    spots.get(id) ?? (!isCut && processes.some((one) => one.id === id && one.beside) ? spotOf(stand) : undefined)
  return {
    spots,
    route: (from, to) => arcBetween(endOf(from), endOf(to), robot / 2, Math.min(rise, ground - top - robot)),
    area: { x: 0, y: 0, width, height: hasShelf ? shelfY + deep : height },
    cutsAcross: true,
    gaps: gapsOf(ids, boxes, ground - Math.min(isBeside ? robot * 1.25 + 54 : robot + 24, ground - top - 16)),
    // Messages that cannot rise cross the piles and their numbers.
    ...(rise < robot && { mostPills: 0 }),
    cells,
    robot,
    isBeside,
    shelves: boxes.map(({ x }) => ({ x: x + pitch * 0.02, y: shelfY, width: pitch * 0.96, height: deep })),
    alphabet,
    stand,
    others,
    legendY,
    stacksCounts: counts > 40 && !isBeside,
  }
}
