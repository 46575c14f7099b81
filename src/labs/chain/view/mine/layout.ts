import type { ProcessId } from '../../../../kit/index.ts'
import { arcOver, type Box, clamp, type Layout, type Point, type Room, type Spot } from '../../../../ui/index.ts'
import { MERCHANT } from '../../protocol/config.ts'

/** What the layout depends on. */
export interface Cast {
  /** Each node with its branch. */
  seats: readonly (readonly [ProcessId, number])[]
  /** The nodes that extend neither branch, and the height of their tip. */
  strays: { ids: readonly ProcessId[]; height: number } | null
  isSplit: boolean
  /** The first height in view, the last shared one, and the last one of each branch. */
  from: number
  fork: number
  tips: readonly number[]
  /** The last height that needs a column. */
  top: number
  isReal: boolean
  /** Whether people stand above the mine. */
  hasStreet: boolean
  hasBuyer: boolean
}

/** A tunnel with its blocks, and the places for its name and its miners. */
export interface Lane {
  y: number
  end: number
  sign: Box
}

export interface MineLayout extends Layout, Room {
  ground: number
  /** The height of the trunk, and the lanes: one on the trunk, or one for each branch. */
  middle: number
  lanes: Lane[]
  /** The tunnel of the stray nodes, if there are any and it has room. */
  gallery: Lane | null
  bore: number
  /** The left edge of the first column, and the width of one. */
  left: number
  step: number
  /** Where the branches part, and the room that this takes. */
  junction: number
  elbow: number
  blockHeight: number
  /** The middle of a height's column. */
  xOf(height: number): number
  /** The height of the people, and the middle of the mempool. */
  person: number
  mempool: Point
}

export const leastRoom = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 600, height: 330 })

/** The room for confirmations over and under the tunnels, and for a cut between them. */
const MARGIN = 27
const GAP = 24
/** On a phone, a branch's name and its miners have a row of their own. */
const ROW = 56
const GALLERY = 62
const MOST_IN_A_ROW = 6
const FEWEST_COLUMNS = 4
/** In narrower columns, blocks have no gaps, no words and no motion. */
export const NARROWEST = 13

/** The bands from top to bottom, and the room for a miner. A short chain without a fork is seen from close up. */
function levelsOf({ isReal, hasStreet, tips, seats, strays, from, top }: Cast, { width, height, narrow }: Room) {
  const isClose = !narrow && tips.length === 0 && top - from < 3 && seats.length <= MOST_IN_A_ROW
  const ground = Math.round(hasStreet ? clamp(height * 0.33, 100, 160) : narrow ? 74 : clamp(height * 0.19, 58, 96))
  const margin = (isReal ? 12 : MARGIN) + (narrow ? ROW : 0)
  const hasGallery = strays !== null && !narrow && height - ground >= (tips.length > 0 ? 280 : 210)
  const roof = ground + (hasGallery ? GALLERY + 8 : 0)
  const depth = height - roof - 2 * margin
  const bore = isClose
    ? Math.min(isReal ? 196 : 150, depth * 0.75)
    : Math.min(isReal ? 156 : hasStreet ? 124 : 144, hasGallery && tips.length === 0 ? depth : (depth - GAP) / 2)
  const wide = isClose
    ? Math.min(124, (width * 0.4) / seats.length)
    : clamp(width / (seats.length > 4 ? 19 : 16), 38, 78)
  const seat = narrow ? 48 : Math.min(bore * 0.8, wide)
  const middle = (roof + height) / 2 + 2
  const ys = tips.length === 0 ? [middle] : [middle - (bore + GAP) / 2, middle + (bore + GAP) / 2]
  // Where there is room, a miner's power button stays clear of its neighbour's pickaxe.
  const gap = isClose || isReal || width < 1000 ? 0 : 18
  return { ground, margin, bore, middle, ys, seat, gap, hasGallery, fewest: isClose ? 2 : FEWEST_COLUMNS }
}

type Levels = ReturnType<typeof levelsOf>

/** A column for each height, and after the last one room for the largest crew. */
function columnsOf(cast: Cast, { width, narrow }: Room, { bore, seat, gap, fewest }: Levels) {
  const { isReal, tips, from, fork, seats } = cast
  const most = Math.max(...[0, 1].map((lane) => seats.filter(([, branch]) => branch === lane).length))
  const crew = Math.min(MOST_IN_A_ROW, gap > 0 ? most : seats.length) * (seat + gap) + 14
  const [gutter, elbow] = narrow ? [6, 10] : [clamp(width * 0.16, 136, 190), 26]
  const free = width - gutter - elbow - (narrow ? 12 : crew + 34)
  const columns = cast.top - from + 1
  const step = Math.min(bore * (isReal ? 1.3 : 1.15), free / columns)
  const slack = Math.max(0, free - step * Math.max(fewest, columns)) / 2
  const left = gutter + slack + (narrow ? 0 : 12)
  const xOf = (at: number): number => left + (at - from + 0.5) * step + (at > fork && tips.length > 0 ? elbow : 0)
  return { crew, gutter, slack, elbow, step, left, xOf, junction: xOf(fork) + step / 2 }
}

/** The tunnels, with each node behind the block that it extends. */
function tunnelsOf(cast: Cast, { width, narrow }: Room, levels: Levels, columns: ReturnType<typeof columnsOf>) {
  const { tips, fork } = cast
  const { ground, margin, bore, ys, seat, gap } = levels
  const { crew, gutter, slack, elbow, step, xOf, junction } = columns
  const strays = levels.hasGallery ? cast.strays : null
  const spots = new Map<ProcessId, Spot>()
  const tunnel = (ids: readonly ProcessId[], tip: number, y: number, height: number): Lane => {
    const box = { x: tip + 10, y: y - height / 2 + 4, width: crew - 14, height: height - 8 }
    const right = seatIn(box, ids, seat, spots, ids.length > MOST_IN_A_ROW ? 0 : gap)
    const sign = { x: slack + 16, y: y - height / 2, width: gutter - 22, height }
    return { y, sign, end: ids.length === 0 ? tip + 8 : right + 18 }
  }
  const lanes = ys.map((y, lane): Lane => {
    const ids = cast.seats.filter(([id, branch]) => branch === lane && !strays?.ids.includes(id)).map(([id]) => id)
    const tip = Math.max(xOf(tips[lane] ?? fork) + step / 2, junction + (tips.length > 0 ? elbow : 0))
    if (narrow) {
      const rowY = lane === 0 ? y - bore / 2 - margin + 4 : y + bore / 2 + margin - ROW
      const box = { x: 128, y: rowY, width: width - (cast.seats.length > 4 ? 140 : 162), height: ROW - 4 }
      const spare = box.x + box.width - seatIn(box, ids, seat, spots)
      seatIn({ ...box, x: box.x + spare }, ids, seat, spots)
      const sign = { ...box, x: 10, width: Math.min(170, 118 + spare) }
      return { y, sign, end: Math.max(tip + 8, Math.min(width - 4, junction + 56)) }
    }
    return tunnel(ids, tip, y, bore)
  })
  const gallery = strays && tunnel(strays.ids, xOf(strays.height) + step / 2, ground + 10 + GALLERY / 2, GALLERY)
  return { spots, lanes, gallery }
}

export function layoutOf(room: Room, cast: Cast): MineLayout {
  const { width, height, narrow } = room
  const { isReal, seats } = cast
  const levels = levelsOf(cast, room)
  const columns = columnsOf(cast, room, levels)
  const { ground, bore, middle, seat, gap } = levels
  const { elbow, step, left, xOf, junction } = columns
  const { spots, lanes, gallery } = tunnelsOf(cast, room, levels, columns)
  const wall = [
    { x: junction + elbow, y: middle },
    { x: width, y: middle },
  ] as const
  const isLongRow = !isReal && gap === 0 && gallery === null && seats.length > 4 && seats.length <= MOST_IN_A_ROW
  const person = narrow || width < 760 ? 62 : ground - 26
  const stand = (x: number): Spot => ({ x, y: ground - person / 2, width: person / 2, height: person })
  if (cast.hasStreet && cast.hasBuyer) spots.set('c1', stand(narrow ? 46 : person * 0.3 + 46))
  if (cast.hasStreet) spots.set(MERCHANT, stand(width - (narrow ? 92 : person * 1.45 + 56)))
  return {
    ...room,
    spots,
    ground,
    middle,
    lanes,
    gallery,
    bore,
    left,
    step,
    elbow,
    xOf,
    person,
    junction,
    blockHeight: Math.min(
      bore - clamp(bore * 0.24, 13, 26),
      isReal ? Math.max(76, step * 1.05) : step < NARROWEST ? Infinity : Math.max(46, step * 1.3),
    ),
    mempool: { x: width * 0.46, y: ground - 20 },
    area: { x: 0, y: ground, width, height: height - ground },
    // A wall anywhere but between the tunnels would seem to cut the chain.
    ...(cast.isSplit && gallery === null ? { cutLines: [wall] } : { hasSideLetters: true }),
    labels: lanes.map(({ y, end }) => ({ x: end / 2, y, width: end, height: bore })),
    ...(isLongRow && powerBelow(seat, bore, narrow)),
    route: (a, b) => hop(spots.get(a), spots.get(b), seat * 0.7),
  }
}

/** A long row of miners has no room for power buttons between them. */
const powerBelow = (seat: number, bore: number, narrow: boolean) =>
  !narrow && bore >= seat * 0.8 + 44 && { powerAt: () => ({ x: 0, y: seat * 0.4 + 12 }) }

/** A message to a neighbour in the same row arcs over those between them. */
const hop = (a: Spot | undefined, b: Spot | undefined, height: number) =>
  a && b && a.y === b.y ? arcOver(a, b, height) : undefined

/** Places nodes from the left, in more rows if they are many. Returns where they end. */
function seatIn(box: Box, ids: readonly ProcessId[], seat: number, spots: Map<ProcessId, Spot>, gap = 0): number {
  const sizeIn = (rows: number) => Math.min(seat, box.height / rows, box.width / Math.ceil(ids.length / rows))
  const rows = [1, 2, 3, 4, 5].reduce((best, one) => (sizeIn(one) > sizeIn(best) ? one : best))
  const size = sizeIn(rows)
  const perRow = Math.ceil(ids.length / rows)
  for (const [i, id] of ids.entries()) {
    const y = box.y + box.height / 2 + (Math.floor(i / perRow) - (rows - 1) / 2) * size
    spots.set(id, { x: box.x + ((i % perRow) + 0.5) * (size + gap), y: y + 2, r: size * 0.4 })
  }
  return box.x + perRow * (size + gap) - gap / 2
}
