import type { ProcessId } from '../../../../kit/index.ts'
import {
  arcOver,
  type Box,
  clamp,
  middleOf,
  type Placed,
  type Layout,
  type Point,
  type Room,
  row,
  type Spot,
  straight,
} from '../../../../ui/index.ts'
import type { Stand } from '../stage/Client.tsx'
import type { Versioning } from '../stage/messages.ts'

/** What the layout depends on, besides the room. */
export interface Cast {
  /** The servers that matter for the followed key. They stay if there is no room for all. */
  involved: readonly ProcessId[]
  hasBoard: boolean
  hasVectors: boolean
  versioning: Versioning
  hasClocks: boolean
  hasClients: boolean
  /** The clients that are drawn. The others keep their room, but a cut frames none of them. */
  present: readonly ProcessId[]
  /** Whether the first client stands below the middle of the row. */
  isCentred: boolean
  /** Messages in flight take a new look only with a new layout. */
  hasReplies: boolean
  /** The lines on each server's card. */
  lines: number
}

export interface CopiesLayout extends Layout {
  board: Box | null
  vectors: Box | null
  /** The space between a column's edge and its frames. */
  frameGap: number
  /** Each drawn server's column, from above its head to below its note. */
  columns: ReadonlyMap<ProcessId, Box>
  robot: number
  card: { width: number; height: number }
  stands: ReadonlyMap<ProcessId, Counter>
  floor: number
  /** How many servers are left out. */
  hidden: number
}

/** A client's place, with its two buttons. */
export interface Counter extends Stand {
  buttons: readonly Point[]
  buttonWidth: number
}

const WIDE = { margin: 12, forClients: 0, forClocks: 0, cardGap: 44, spotGap: 8, frameGap: 10, standIn: speaksBeside }
const NARROW = { margin: 2, forClients: 90, forClocks: 28, cardGap: 22, spotGap: 24, frameGap: 2, standIn: speaksBelow }

/** The boards stand above the servers, where there is room for one. */
function boardsAbove(cast: Cast, width: number, height: number) {
  const { hasBoard } = cast
  const hasVectors = cast.hasVectors && height >= 380
  const box = { x: 8, y: 8, width: width - 16, height: hasVectors ? 138 : 62 }
  return {
    board: hasBoard && !hasVectors ? box : null,
    vectors: hasVectors ? box : null,
    left: 0,
    top: hasBoard || hasVectors ? box.height + 8 : 0,
  }
}

function boardsBeside({ hasBoard, hasVectors }: Cast, width: number, height: number) {
  const box = { x: 16, y: 16, width: hasVectors ? clamp(width * 0.33, 250, 420) : 224, height: height - 32 }
  const above = hasBoard ? 70 : 0
  return {
    board: hasBoard ? { ...box, ...(hasVectors && { height: 62 }) } : null,
    vectors: hasVectors ? { ...box, y: box.y + above, height: box.height - above } : null,
    left: hasBoard || hasVectors ? box.x + box.width : 0,
    top: 0,
  }
}

const LEAST_COLUMN = 84
/** With less height than this, the clients give way to the data. */
const LEAST_STAND = 64

export function layoutOf({ width, height, narrow }: Room, cast: Cast, processes: readonly Placed[]): CopiesLayout {
  // Beside a panel, the clients' words need the width more than the board does.
  const isAbove = narrow || (width < 860 && height >= 400 && !cast.hasVectors)
  const { left, top, ...boards } = isAbove ? boardsAbove(cast, width, height) : boardsBeside(cast, width, height)
  const isSlim = narrow || (left > 0 && width - left < 480 && height >= 310)
  const { margin, forClients, forClocks, cardGap, spotGap, frameGap, standIn } = isSlim ? NARROW : WIDE
  const main = { x: left + margin, y: top, width: width - left - 2 * margin, height: height - top }
  const all = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const ids =
    all.length * LEAST_COLUMN <= main.width
      ? all
      : all.filter((id, i) => cast.involved.includes(id) || (cast.involved.length === 0 && i < 3))
  const cells = row(main, ids.length, 370)
  const pitch = cells[0]?.width ?? main.width
  const spare =
    main.height - (cast.hasClients ? forClients : -90) - (cast.lines - 1) * 34 - (cast.hasClocks ? forClocks : 0)
  const unit = clamp((spare - 190) / 265, 0.45, 1.35)
  const robot = Math.min(94 * unit, pitch * 0.58)
  const card = {
    width: Math.min(pitch - cardGap, 250),
    height: 10 + cast.lines * clamp(40 * unit, cast.versioning ? 38 : 32, 44),
  }
  const tall = robot * 1.2 + card.height + 52 + (cast.hasClocks ? forClocks : 0)
  const y = main.y + Math.max(14 + (cast.isCentred ? 44 : 30) * unit, cast.hasClients ? 0 : (main.height - tall) / 2)
  const columns = new Map(ids.map((id, i) => [id, { ...(cells[i] as Box), y, height: tall }]))
  const spots = new Map<ProcessId, Spot>()
  const body = { width: Math.max(robot, card.width - spotGap), height: robot + card.height + 4 }
  for (const [id, column] of columns)
    spots.set(id, { x: middleOf(column).x, y: y + tall - 39 - body.height / 2, ...body })
  const clients = processes.filter(({ beside }) => beside !== null)
  const isAligned = ids.length <= 3 && clients.every(({ beside }) => columns.has(beside ?? ''))
  const below = { ...main, y: y + tall + 26, height: height - (y + tall + 26) }
  const places = row(below, clients.length, 370)
  const stands = new Map(
    (below.height < LEAST_STAND ? [] : clients).map(({ id, beside }, i) => {
      if (cast.isCentred && i === 0) return [id, centredIn(below, standIn)]
      const home = isAligned ? columns.get(beside ?? '') : undefined
      return [id, standIn({ ...(home ?? (places[i] as Box)), y: below.y, height: below.height })]
    }),
  )
  for (const [id, { x, y: foot, size }] of stands)
    if (cast.present.includes(id)) spots.set(id, { x, y: foot - size / 2, width: size / 2, height: size })
  // A cut's label stands above the bands' own.
  const area = { ...main, y: main.y + 2, height: (isAligned ? height - 6 : y + tall + 14) - main.y - 2 }
  const route = routesIn(spots, columns, robot)
  const rest = { floor: y + tall + 18, hidden: all.length - ids.length, frameGap }
  return { spots, route, area, cutsAcross: true, ...boards, columns, robot, card, stands, ...rest }
}

function centredIn(floor: Box, standIn: (box: Box) => Counter): Counter {
  const box = { ...floor, x: 0, width: Math.min(370, floor.width / 2 + 20) }
  return standIn({ ...box, x: middleOf(floor).x - standIn(box).x })
}

function speaksBelow(box: Box): Counter {
  const size = clamp(box.height - 116, 40, 96)
  const height = Math.min(74, box.height - size - 36)
  const speech = { x: box.x + 3, y: box.y + size + 34, width: box.width - 6, height }
  const y = box.y + size + 2
  const buttons = [4, -32].map((down) => ({ x: speech.x + speech.width - 28, y: y + down }))
  return { x: box.x + box.width * 0.26, y, size, speech, buttons, buttonWidth: 56 }
}

function speaksBeside(box: Box): Counter {
  const size = clamp(Math.min(box.height - 40, (box.width - 190) / 0.58), 48, 136)
  const y = box.y + box.height - 28
  const x = box.x + 16 + size * 0.28
  const left = x + size * 0.3 + 14
  const height = clamp(size * 0.6, 52, 62)
  const speech = { x: left, y: y - Math.max(size, 66), width: Math.min(box.x + box.width - 14 - left, 240), height }
  const buttonWidth = Math.min(84, speech.width / 2 - 3)
  const buttons = [0, 1].map((i) => ({ x: left + buttonWidth / 2 + i * (buttonWidth + 6), y: y + 8 }))
  return { x, y, size, speech, buttons, buttonWidth }
}

/** Neighbours talk at eye level, and others over the heads between them. Clients reach a server from below. */
function routesIn(
  spots: Layout['spots'],
  columns: CopiesLayout['columns'],
  robot: number,
): NonNullable<Layout['route']> {
  const order = [...columns.keys()]
  const end = (id: ProcessId, spot: Spot & { height: number }) => {
    const column = columns.get(id)
    return { x: spot.x, y: column === undefined ? spot.y - spot.height / 2 - 2 : spot.y + spot.height / 2 }
  }
  return (from, to) => {
    const a = spots.get(from)
    const b = spots.get(to)
    if (a === undefined || b === undefined || 'r' in a || 'r' in b) return null
    if (!columns.has(from) || !columns.has(to)) return straight(end(from, a), end(to, b))
    const way = Math.sign(b.x - a.x)
    const head = a.y - a.height / 2
    const isNext = Math.abs(order.indexOf(from) - order.indexOf(to)) === 1
    const y = head + robot * (isNext ? 0.5 - way * 0.16 : 0.05)
    const side = way * robot * (isNext ? 0.56 : 0.45)
    return arcOver({ x: a.x + side, y }, { x: b.x - side, y }, isNext ? 0 : robot * (0.5 + way * 0.06))
  }
}
