import { cumsum, scaleLinear } from 'd3'
import {
  type Box,
  clamp,
  curved,
  distance,
  edgeOf,
  type Layout,
  type Point,
  type Room,
  type Route,
  type Spot,
  straight,
} from '../../../../ui/index.ts'
import type { Hosts } from '../../protocol/messages.ts'
import { standing } from '../parts/Cast.tsx'

type Station = Point & { r: number }

export interface StormLayout extends Layout {
  paper: Box
  /** The place of each task. A worker stands at each of its tasks. */
  stations: ReadonlyMap<string, Station>
  jars: Box
  /** The plank that the store and the client stand on. */
  shelf: (Point & { width: number }) | null
  /** The room of the store and its jars, for the checksum. */
  board: Box
  /** For Nimbus and the workers without a station. */
  others: Box
  /** In free play, a larger place for them: below the acker's labels, and above the way of the acks. */
  bench: Box | null
  headings: { split: Point; count: Point }
  /** The way between two tasks. */
  wayOf(from: string, to: string): Route | undefined
}

const THREE = [0, 1, 2]

export function layoutOf(hosts: Hosts, room: Room, hasChecksum: boolean, isFreePlay: boolean): StormLayout {
  const {
    stations: list,
    crew,
    ...rest
  } = room.narrow ? downwards(room) : hasChecksum ? besideChecksum(room) : across(room)
  const stations = new Map(list)
  const spots = new Map<string, Spot>(crew)
  for (const [task, station] of stations) if (!spots.has(hosts[task] ?? '')) spots.set(hosts[task] ?? '', station)
  const wayOf = (from: string, to: string) => {
    const [a, b] = [stations.get(from), stations.get(to)]
    if (a === undefined || b === undefined) return undefined
    if (to === 'acker' && room.narrow) return straight(edgeOf(a, b), edgeOf(b, a, 12))
    if (to === 'acker' && hasChecksum) return reportWay(a, b, from.startsWith('split'))
    if (to === 'acker') return floorWay(a, b, room.height - 18)
    if (room.narrow) return curved({ x: a.x, y: a.y + a.r }, { x: b.x, y: b.y - b.r }, 'y')
    return curved({ x: a.x + a.r, y: a.y }, { x: b.x - b.r, y: b.y })
  }
  const bench = isFreePlay && !room.narrow && !hasChecksum ? benchOf(stations, room) : null
  const powerAt = (id: string) => (spots.has(id) || room.narrow || bench ? undefined : { x: 0, y: -34 })
  return { ...rest, stations, spots, bench, wayOf, powerAt, showsPower: !room.narrow }
}

function benchOf(stations: ReadonlyMap<string, Station>, { height }: Room): Box | null {
  const { x = 0, y = 0, r = 0 } = stations.get('acker') ?? {}
  const [top, right] = [y + r + 52, (stations.get('split 2')?.x ?? 0) - r - 16]
  const tall = height - 58 - top
  return tall < 34 ? null : { x: x + 10, y: top, width: right - x - 10, height: tall }
}

/** Acks pass under the split tasks and the spout, and end below the acker's labels. */
function floorWay(from: Station, acker: Station, floor: number): Route {
  const x = from.x - from.r - 26
  return along([
    { x: from.x - from.r, y: from.y + from.r / 2 },
    { x, y: from.y + from.r },
    { x, y: floor },
    { x: acker.x, y: floor },
    { x: acker.x, y: acker.y + acker.r + 46 },
  ])
}

/** The corners of the pipe from a count task to the mouth of a jar. */
export function pipeOf({ stations, jars, shelf }: StormLayout, task: number, mouth: number): Point[] {
  const { x = 0, y = 0, r = 0 } = stations.get(`count ${task}`) ?? {}
  const riser = jars.x - (task === 2 ? 6 : 17)
  const rail = jars.y - 8 - ((2 - task) * (jars.y - (shelf?.y ?? 0) - 31)) / 3
  return [
    { x: x + r, y },
    { x: riser, y },
    { x: riser, y: rail },
    { x: mouth, y: rail },
    { x: mouth, y: jars.y + 4 },
  ]
}

/** A route through corners, at an even pace. */
export function along(corners: readonly Point[]): Route {
  const lengths = [...cumsum(corners, (corner, i) => distance(corner, corners[i - 1] ?? corner))]
  const shares = lengths.map((length) => length / (lengths.at(-1) ?? 1))
  const place = scaleLinear<Point>(shares, corners)
  return (share) => ({ ...place(share) })
}

type Boxes = Omit<StormLayout, 'spots' | 'stations' | 'wayOf' | 'bench'> & {
  stations: [string, Station][]
  crew: [string, Spot][]
}

const bolt = (name: string, at: (task: number) => Station) =>
  THREE.map((task): [string, Station] => [`${name} ${task}`, at(task)])

function across({ width, height }: Room): Boxes {
  const aside = clamp(width * 0.18, 170, 260)
  const r = clamp(height * 0.085, 22, Math.min(44, aside / 5.2))
  const [split, count, left] = [aside + width * 0.09, width * 0.49, width * 0.55]
  const rowAt = (task: number) => 30 + ((height - 40) * (task + 0.55)) / 3
  const top = clamp(height * 0.27, 74, 140)
  const lids = top + 22 + clamp((height - 240) / 5, 12, 36)
  return {
    paper: { x: 14, y: 14, width: aside - 8, height: clamp(height * 0.3, 86, 150) },
    stations: [
      ...bolt('count', (task) => ({ x: count, y: rowAt(task), r })),
      ['spout', { x: aside - r - 6, y: rowAt(1) + 4, r }],
      ['acker', { x: 30 + r, y: rowAt(1) + 4, r }],
      ...bolt('split', (task) => ({ x: split, y: rowAt(task), r })),
    ],
    crew: [
      ['s1', { x: left + r + 24, y: top - r - 8, r }],
      ['c1', standing(width - 56, top - 8, top - 18)],
    ],
    jars: { x: left, y: lids, width: width - left - 12, height: height - lids - 6 },
    shelf: { x: left, y: top - 9, width: width - left - 12 },
    board: { x: left, y: 14, width: width - left - 14, height: height - 28 },
    others: { x: 14, y: height - 50, width: aside + 20, height: 44 },
    headings: { split: { x: split, y: 16 }, count: { x: count, y: 16 } },
  }
}

/** The acker stands after the bolts, next to its checksum. */
function besideChecksum(room: Room): Boxes {
  const { width } = room
  const boxes = across(room)
  const columns: Record<string, number> = { spout: 0.05, split: 0.16, count: 0.33, acker: 0.52 }
  const xOf = (task: string) => width * (columns[task.split(' ')[0] ?? ''] ?? 0)
  return {
    ...boxes,
    stations: boxes.stations.map(([task, at]) => [task, { ...at, x: xOf(task), r: Math.min(at.r, width * 0.029) }]),
    board: { ...boxes.board, x: width * 0.57, width: width * 0.43 - 10 },
    headings: { split: { x: xOf('split'), y: 16 }, count: { x: xOf('count'), y: 16 } },
  }
}

/** Each report ends at a height of its own, so held ones wait apart. A split task's passes between the count tasks. */
function reportWay(from: Station, acker: Station, isSplit: boolean): Route {
  const [start, rise] = [{ x: from.x + from.r, y: from.y }, from.y - acker.y]
  const end = { x: acker.x - acker.r - 14, y: acker.y + rise * 0.26 }
  if (!isSplit) return curved(start, end)
  const y = acker.y + (Math.abs(rise) > from.r ? rise / 2 : -2 * from.r)
  return along([start, { x: start.x + from.r, y }, { x: end.x - 2 * from.r, y }, end])
}

function downwards({ width, height }: Room): Boxes {
  const r = 19
  const [split, count] = [106 + height * 0.07, 106 + height * 0.29]
  const columnAt = (task: number) => 80 + (task * (width - 170)) / 2
  const top = count + r + 14
  return {
    paper: { x: 8, y: 6, width: width - 160, height: 68 },
    stations: [
      ...bolt('count', (task) => ({ x: columnAt(task), y: count, r })),
      ['spout', { x: width - 122, y: 36, r }],
      ['acker', { x: width - 50, y: 36, r }],
      ...bolt('split', (task) => ({ x: columnAt(task), y: split, r })),
    ],
    crew: [
      ['s1', { x: width - 30, y: count - 8, r }],
      ['c1', standing(width - 30, split + 18, 48)],
    ],
    jars: { x: 4, y: top + 16, width: width - 8, height: height - top - 20 },
    shelf: null,
    board: { x: 6, y: top - 6, width: width - 12, height: height - top },
    others: { x: 8, y: 76, width: width - 190, height: 30 },
    headings: { split: { x: 28, y: split }, count: { x: 28, y: count } },
  }
}
