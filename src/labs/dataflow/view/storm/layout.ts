import {
  along,
  bent,
  type Box,
  clamp,
  curved,
  edgeOf,
  type Layout,
  middleOf,
  type Point,
  type Room,
  type Route,
  type Spot,
  type Standing,
  straight,
} from '../../../../ui/index.ts'
import type { Hosts } from '../../protocol/messages.ts'
import { standing } from '../parts/Cast.tsx'
import { tiles, workersIn } from '../parts/layout.ts'

type Station = Point & { r: number }

export interface StormLayout extends Layout {
  tickets: Box
  /** The place of each task. A worker stands at one of its tasks, and the others have a sign with its name. */
  stations: ReadonlyMap<string, Station>
  jars: Box
  /** The plank that the store and the client stand on. */
  shelf: (Point & { width: number }) | null
  /** The room of the store and its jars, for the checksum. */
  board: Box
  /** The workers without a station, and their room. */
  spares: readonly string[]
  bench: Box
  headings: { split: Point; count: Point }
  /** The way between two tasks. */
  wayOf(from: string, to: string): Route | undefined
}

const THREE = [0, 1, 2]

export function layoutOf(room: Room, hosts: Hosts, hasChecksum: boolean, processes: readonly Standing[]): StormLayout {
  const arrange = room.narrow ? downwards : hasChecksum ? besideChecksum : across
  const { stations: list, crew, ...rest } = arrange(room)
  const stations = new Map(list)
  const spots = new Map<string, Spot>(crew)
  for (const [i, id] of workersIn(processes).entries()) {
    // A worker that gains tasks stays at its first one.
    const tasks = [Object.keys(hosts)[i] ?? '', ...stations.keys()]
    const [station] = tasks.flatMap((task) => (hosts[task] === id && stations.get(task)) || [])
    if (station !== undefined) spots.set(id, station)
  }
  const spares = workersIn(processes).filter((id) => !spots.has(id))
  for (const [i, { x, y, width, height }] of tiles(rest.bench, spares.length, 1.1).entries()) {
    const r = Math.min(width * 0.38, height * 0.44)
    spots.set(spares[i] ?? '', { x: x + width / 2, y: y + height - r, r })
  }
  const wayOf = (from: string, to: string) => {
    const a = stations.get(from)
    const b = stations.get(to)
    if (a === undefined || b === undefined) return undefined
    if (from === 'acker')
      return room.narrow || hasChecksum
        ? undefined
        : bent({ x: a.x + a.r, y: a.y - a.r / 2 }, { x: b.x + b.r, y: b.y + b.r / 2 }, -0.12)
    if (to === 'acker' && room.narrow) return straight(edgeOf(a, b), edgeOf(b, a, 12))
    if (to === 'acker' && hasChecksum) return reportWay(a, b, from.startsWith('split'))
    if (to === 'acker') return floorWay(a, b, room.height - 18)
    if (room.narrow)
      return curved({ x: a.x, y: a.y + a.r + (from === 'spout' ? 24 : 0) }, { x: b.x, y: b.y - b.r }, 'y')
    return curved({ x: a.x + a.r, y: a.y }, { x: b.x - b.r, y: b.y })
  }
  const labels = [{ ...rest.tickets, ...middleOf(rest.tickets) }]
  // A wall would leave a sign on another side than its worker.
  const hasSideLetters = [...stations].some(([task, station]) => spots.get(hosts[task] ?? '') !== station)
  const showsPower = !room.narrow && spares.length < 7
  return { ...rest, stations, spots, spares, wayOf, hasSideLetters, labels, showsPower }
}

/** Acks pass under the split tasks. */
function floorWay(from: Station, acker: Station, floor: number): Route {
  const x = from.x - from.r - 26
  return along([
    { x: from.x - from.r, y: from.y + from.r / 2 },
    { x, y: from.y + from.r },
    { x, y: floor },
    { x: acker.x + acker.r + 24, y: floor },
    { x: acker.x + acker.r + 6, y: acker.y },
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

type Boxes = Omit<StormLayout, 'spots' | 'stations' | 'wayOf' | 'spares'> & {
  stations: [string, Station][]
  crew: [string, Spot][]
}

const bolt = (name: string, at: (task: number) => Station) =>
  THREE.map((task): [string, Station] => [`${name} ${task}`, at(task)])

function across({ width, height }: Room): Boxes {
  const aside = clamp(width * 0.21, 206, 300)
  const r = clamp(height * 0.08, 20, Math.min(44, width * 0.029))
  const spout = aside + r + 12 + width * 0.026
  const split = spout + width * 0.105
  const count = width * 0.625 - r - 32
  const left = width * 0.625
  const rowAt = (task: number) => 22 + ((height - 34) * (task + 0.5)) / 3
  const seat = clamp(height * 0.14, 36, 70)
  const top = clamp(height * 0.27, 74, 140)
  const lids = top + 22 + clamp((height - 240) / 5, 12, 36)
  return {
    tickets: { x: 12, y: 10, width: aside, height: height - seat - 50 },
    stations: [
      ...bolt('count', (task) => ({ x: count, y: rowAt(task), r })),
      ['spout', { x: spout, y: rowAt(1), r }],
      ['acker', { x: spout, y: rowAt(2), r }],
      ...bolt('split', (task) => ({ x: split, y: rowAt(task), r })),
    ],
    crew: [
      ['m1', { x: spout, y: rowAt(0), r }],
      ['s1', { x: left + r + 24, y: top - r - 8, r }],
      ['c1', standing(width - 56, top - 8, top - 18)],
    ],
    jars: { x: left, y: lids, width: width - left - 12, height: height - lids - 6 },
    shelf: { x: left, y: top - 9, width: width - left - 12 },
    board: { x: left, y: 14, width: width - left - 14, height: height - 28 },
    bench: { x: 16, y: height - seat - 28, width: aside - 8, height: seat },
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
    stations: boxes.stations.map(([task, at]) => [
      task,
      { ...at, x: xOf(task), y: task === 'acker' ? room.height / 2 + 5 : at.y },
    ]),
    crew: boxes.crew.map(([id, at]) => [id, id === 'm1' ? { ...at, x: xOf('spout') } : at]),
    bench: { ...boxes.bench, width: width * 0.1 },
    board: { ...boxes.board, x: width * 0.57, width: width * 0.43 - 10 },
    headings: { split: { x: xOf('split'), y: 16 }, count: { x: xOf('count'), y: 16 } },
  }
}

/** Each report ends at a height of its own, so held ones wait apart. A split task's passes between the count tasks. */
function reportWay(from: Station, acker: Station, isSplit: boolean): Route {
  const start = { x: from.x + from.r, y: from.y }
  const rise = from.y - acker.y
  const end = { x: acker.x - acker.r - 14, y: acker.y + rise * 0.26 }
  if (!isSplit) return curved(start, end)
  const y = acker.y + (Math.abs(rise) > from.r ? rise / 2 : -2 * from.r)
  return along([start, { x: start.x + from.r, y }, { x: end.x - 2 * from.r, y }, end])
}

function downwards({ width, height }: Room): Boxes {
  const r = 19
  const split = 150 + height * 0.07
  const count = 146 + height * 0.24
  const columnAt = (task: number) => 80 + (task * (width - 170)) / 2
  const top = count + r + 14
  return {
    tickets: { x: 6, y: 6, width: width - 12, height: 64 },
    stations: [
      ...bolt('count', (task) => ({ x: columnAt(task), y: count, r })),
      ['spout', { x: 102, y: 100, r }],
      ['acker', { x: 166, y: 100, r }],
      ...bolt('split', (task) => ({ x: columnAt(task), y: split, r })),
    ],
    crew: [
      ['m1', { x: 38, y: 100, r }],
      ['s1', { x: width - 30, y: count - 8, r }],
      ['c1', standing(width - 30, split + 14, 38)],
    ],
    jars: { x: 4, y: top + 8, width: width - 8, height: height - top - 10 },
    shelf: null,
    board: { x: 6, y: top - 6, width: width - 12, height: height - top },
    bench: { x: 200, y: 76, width: width - 206, height: 43 },
    headings: { split: { x: 28, y: split }, count: { x: 28, y: count } },
  }
}
