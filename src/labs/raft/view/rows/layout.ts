import type { ProcessId } from '../../../../kit/index.ts'
import {
  bent,
  type Box,
  clamp,
  type Layout,
  type Point,
  type Room,
  type Standing,
  roomForNames,
} from '../../../../ui/index.ts'

/** The boxes of one server's row. */
export interface RowBoxes {
  band: Box
  /** Its id, if the robot is too small to show it. */
  id: Box | null
  /** Its role and term. With room for one line, only the term. */
  name: Box
  cells: Box
  /** The leader's numbers for it, below the cells. */
  markers: Box
  note: Box
}

export interface RowsLayout extends Layout {
  rows: ReadonlyMap<ProcessId, RowBoxes>
  /** The distance between two rows, and the height of a robot. */
  pitch: number
  robot: number
  /** Whether the notes are beside the logs. */
  isWide: boolean
  font: number
  /** The line of indexes, above the cells. */
  ruler: Box
  client: Box
  key: Box
  /** The mistakes that are switched on. */
  warning: Box | null
}

interface Parts {
  hasMarkers: boolean
  hasNotes: boolean
  hasSwitches: boolean
}

const RULER = 28
const FOOT = 38
export const LINE = 17
/** The width of a button that changes the picture, without and with its name. */
const SWITCH = 46
const NAMED_SWITCH = 96

/** One row for each server. Its note stands beside its log, or on a narrow stage above it. */
export function layOutRows({ width, height, narrow }: Room, parts: Parts, processes: readonly Standing[]): RowsLayout {
  const { hasNotes, hasSwitches } = parts
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const isWide = width >= 760
  const foot = narrow && height > 380 ? FOOT + 24 : FOOT
  const pitch = Math.min(128, (height - RULER - foot) / ids.length)
  const top = RULER + (height - RULER - foot - pitch * ids.length) / 2
  const robot = Math.round(isWide ? clamp(pitch * 0.68, 26, 68) : clamp(pitch * 0.52, 26, 40))
  const lane = isWide ? clamp((width - 760) * 0.2, 30, 70) : width > 520 ? 18 : 10
  const bandAt = (place: number) => ({ x: 4, y: top + place * pitch + 2, width: width - 8, height: pitch - 4 })
  const rowAt = (place: number) => (isWide ? wideRow : stackedRow)(bandAt(place), lane, robot, parts)
  const spotAt = (place: number) => {
    const y = top + (place + 0.5) * pitch + (isWide || pitch < 56 ? robot * 0.09 : -4)
    return { x: lane + robot / 2, y, width: robot, height: robot }
  }
  const spots = new Map(ids.map((id, place) => [id, spotAt(place)]))
  const { cells, note } = rowAt(0)
  const corner = hasSwitches ? 2 * (isWide ? NAMED_SWITCH : SWITCH) : SWITCH
  const last = { x: 12, y: height - FOOT, width: width - 12 - corner, height: FOOT }
  const share = Math.min(400, last.width * (hasSwitches && width > 1100 ? 0.32 : 0.42))
  const client = isWide ? { ...last, width: share } : last
  const endOf = (id: ProcessId): Point => ({ x: lane - 2, y: spots.get(id)?.y ?? client.y + 6 })
  return {
    spots,
    pitch,
    robot,
    isWide,
    // A pill needs free room between two logs.
    mostPills: isWide && pitch - cells.height >= 24 ? 12 : 0,
    client,
    font: narrow ? 13 : width > 1100 ? 15 : 14,
    rows: new Map(ids.map((id, place) => [id, rowAt(place)])),
    ruler: { ...cells, y: top - RULER, height: RULER },
    key: isWide
      ? { ...last, x: last.x + share, width: last.width - share }
      : foot > FOOT
        ? { ...last, y: height - foot, height: 24, width: width - 24 }
        : client,
    warning: isWide && hasNotes ? { ...note, y: top - RULER, height: RULER } : null,
    route(from, to) {
      const a = endOf(from)
      const b = endOf(to)
      return a.y === b.y ? null : bent(a, b, (lane * 0.5) / (a.y - b.y))
    },
  }
}

function wideRow(band: Box, lane: number, robot: number, { hasMarkers, hasNotes }: Parts): RowBoxes {
  const more = roomForNames(19)
  const id = { ...band, x: lane + robot + 10, width: robot < 44 || more > 0 ? 30 + more : 0 }
  const name = { ...band, x: id.x + id.width + 2, width: 88 }
  const noteWidth = hasNotes ? clamp(band.width * 0.28, 264, 340) : 8
  const note = { ...band, x: band.x + band.width - noteWidth, width: noteWidth - 8 }
  const x = name.x + name.width + 4
  const log = { ...band, x, width: note.x - x - 16 }
  return { band, id: id.width > 0 ? id : null, name, note, ...logBoxes(log, hasMarkers) }
}

function stackedRow(band: Box, lane: number, robot: number, { hasMarkers, hasNotes }: Parts): RowBoxes {
  const more = roomForNames(13)
  const id =
    robot < (band.width > 520 ? 44 : 34) || more > 0 ? { ...band, x: lane + robot + 1, width: 22 + more } : null
  const x = lane + robot + (id ? 27 + more : 12)
  const lines = !hasNotes ? 0 : clamp(Math.floor((band.height - 46) / LINE), band.height > 42 ? 1 : 0, 3)
  const gap = band.height > 60 ? 4 : 0
  const note = { x, y: band.y + 1, width: band.x + band.width - x - 4, height: lines * LINE }
  const feet = band.y + (band.height + robot) / 2
  const name = { x: lane - 4, y: feet - 4, width: x - lane, height: band.height >= 52 ? 16 : 0 }
  const log = { ...note, y: band.y + note.height + gap, height: band.height - note.height - gap }
  return { band, id, name, note, ...logBoxes(log, hasMarkers) }
}

function logBoxes(box: Box, hasMarkers: boolean): Pick<RowBoxes, 'cells' | 'markers'> {
  const below = !hasMarkers ? 4 : box.height >= 64 ? 23 : box.height >= 36 ? 11 : 6
  const height = Math.min(hasMarkers ? 70 : Math.max(38, box.height * 0.76), 76, box.height - below - 3)
  const y = box.y + 3 + (box.height - height - below - 3) * (hasMarkers ? 0.65 : 0.5)
  return { cells: { ...box, y, height }, markers: { ...box, y: y + height, height: below } }
}
