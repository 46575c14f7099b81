import type { ProcessId } from '../../../../kit/index.ts'
import {
  clamp,
  gapsInRow,
  type Placed as Standing,
  type Layout,
  type Room,
  type Route,
  type Spot,
} from '../../../../ui/index.ts'
import { underpass } from '../underpass.ts'

/** The replicas stand on a counter between the two clients. Above them hangs a row of votes for each request. */
export interface Office extends Room {
  ids: readonly ProcessId[]
  /** Whether Ada and Ben ask for one ticket. The logs are then left out. */
  isStory: boolean
  /** Scales the scenery. */
  scale: number
  /** Where the first column begins, and the width of each. */
  left: number
  step: number
  /** Where a replica's log is: beside it, or on the front of the counter. */
  book: 'beside' | 'front' | null
  /** The heights of a replica and of a client. */
  size: number
  clientSize: number
  /** The top of a crown, and the top and the foot of the counter. */
  headY: number
  counterY: number
  floor: number
  /** The two rows of votes. A narrow one has a `head` for its words. */
  rows: { top: number; pitch: number; height: number; head: number }
}

export interface ReplicasLayout extends Layout {
  office: Office
}

const CLIENTS = ['c1', 'c2']

type Sides = readonly (readonly ProcessId[])[]

export const layOutStory = (room: Room, _sides: Sides, processes: readonly Standing[]) =>
  layoutOf(officeOf(room, processes, true), false)

/** Each side of a cut stands together, with its clients at its end of the counter. */
export function layOutLogs(room: Room, sides: Sides, processes: readonly Standing[]): ReplicasLayout {
  const office = officeOf(room, processes, false)
  if (sides.length < 2) return layoutOf(office, false)
  const [ada, ben] = CLIENTS.map((client) =>
    sides.find((side) => processes.some(({ id, beside }) => id === client && side.includes(beside ?? ''))),
  )
  const rank = (side: Sides[number]) => (side === ada ? 0 : side === ben ? 2 : 1)
  return layoutOf({ ...office, ids: sides.toSorted((a, b) => rank(a) - rank(b)).flat() }, ada === ben)
}

function officeOf(room: Room, processes: readonly Standing[], isStory: boolean): Office {
  const { width, height, narrow } = room
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const scale = clamp(Math.min(width / 1400, height / 630), 0.5, 1.25)
  const left = narrow ? 6 : 206 * scale
  const step = (width - 2 * left) / ids.length
  const book = isStory ? null : step >= 150 ? 'beside' : 'front'
  const floor = height - (narrow ? 74 : 30 * scale)
  const counterY = floor - (book === 'front' ? 94 : Math.max(54, 84 * scale))
  const size = Math.min(Math.max(narrow ? 62 : 66, 120 * scale), step * (book === 'beside' ? 0.44 : 0.9))
  const headY = counterY - size * 1.26
  const top = scale > 0.85 ? (isStory ? 106 : 114) * scale : narrow ? 56 : isStory ? 64 : 76
  const pitch = Math.min(
    narrow ? 84 : 104 * scale,
    (headY - top - (isStory ? Math.max(54, 76 * scale) : 40 * scale)) / 2,
  )
  const rows = { top, pitch, height: pitch - 12 * scale, head: narrow ? 22 : 0 }
  const clientSize = narrow ? 50 : 220 * scale
  return { ...room, ids, isStory, scale, left, step, book, size, clientSize, headY, counterY, floor, rows }
}

function layoutOf(office: Office, areClientsTogether: boolean): ReplicasLayout {
  const { width, height, narrow, ids, left, floor, scale, counterY, size, clientSize } = office
  const clients = CLIENTS.map((id, i): [ProcessId, Spot] => {
    const [edge, ground] = narrow ? [52, height - 20] : [left * 0.42, floor + 10 * scale]
    const places = !areClientsTogether ? [edge, width - edge] : narrow ? [24, 62] : [left * 0.25, left * 0.7]
    const x = places[i] ?? edge
    return [id, { x, y: ground - clientSize / 2, width: clientSize / 2, height: clientSize }]
  })
  const replicas = ids.map((id): [ProcessId, Spot] => [
    id,
    { x: figureX(office, id), y: counterY - size / 2, width: size, height: size },
  ])
  const spots = new Map([...replicas, ...clients])
  if (office.isStory || office.step < 70) return { office, spots }
  const gaps = gapsInRow(ids, (i) => ({ x: left + i * office.step, y: office.headY - 6 * scale }))
  return { office, spots, gaps }
}

export const columnX = ({ left, step, ids }: Office, id: ProcessId): number => left + (ids.indexOf(id) + 0.5) * step

export const figureX = (office: Office, id: ProcessId): number =>
  columnX(office, id) - (office.book === 'beside' ? office.step * 0.215 : 0)

/** An arc from one replica's head to another's. Longer ways rise higher. */
export function headRoute(office: Office, from: ProcessId, to: ProcessId, rise = 124): Route {
  const { ids, headY, scale, size } = office
  const away = (ids.indexOf(to) - ids.indexOf(from)) / (ids.length - 1)
  const start = figureX(office, from) + Math.sign(away) * size * (0.5 - 0.75 * Math.abs(away))
  return underpass(start, figureX(office, to), headY - 8 * scale, -scale * rise * (0.1 + 0.9 * Math.abs(away)))
}

/** A request without its key: `$5` for `price = $5`. */
export const valueOf = (request: string): string => request.replace(/^.* = /, '').replace(/^read .*/, 'read')
