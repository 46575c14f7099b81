import {
  type Box,
  type Point,
  type Room,
  type Size,
  type Spot,
  spreadLanes,
  tagWidth,
  textWidth,
} from '../../../../ui/index.ts'
import { type GivenDiagram, laneId, placedEvents } from '../../protocol/diagram.ts'

/** Where a given diagram is drawn. */
export interface Grid {
  at(slot: number, lane: number): Point
  slots: number
  /** The size of names and stamps. */
  size: number
  /** Where a stamp stands, from an event of this width. `side` is 1 if its arrow leaves the later lanes' side free, else −1. */
  stampAt(side: number, width: number): Point & { anchor: 'start' | 'middle' }
}

export interface GivenSheet extends Grid {
  spots: Map<string, Spot & Size>
  /** The tinted strip behind a process's line. */
  band(lane: number): Box
  /** The lines below the diagram. */
  notes: Box
  noteSize: number
  noteLines: number
  /** The height of a person beside a name; 0 for none. */
  figure: number
}

const HUES = [1, 3, 4, 2, 6, 5, 7]

/** The colour of a process, and of its entry in every vector. */
export const laneHue = (lane: number): number => HUES[lane % HUES.length] ?? 1

export const slotsOf = (diagram: GivenDiagram): number => Math.max(3, ...placedEvents(diagram).map(({ slot }) => slot))

export const widestEvent = (diagram: GivenDiagram): number =>
  Math.max(24, ...placedEvents(diagram).map(({ name }) => tagWidth(name)))

const widestVector = ({ lanes }: GivenDiagram): number =>
  textWidth(`[${lanes.map(({ events }) => (events.length > 9 ? '00' : '0')).join()}]`, 14, 700)

export const besideLane =
  (size: number): Grid['stampAt'] =>
  (side) => ({ x: 0, y: side * (size + 13), anchor: 'middle' })

const NAMES = 116
const HEAD = 40
const NOTES = 56

export function leastRoom(diagram: GivenDiagram, narrow: boolean): Size {
  const slots = slotsOf(diagram)
  const lanes = diagram.lanes.length
  const event = widestEvent(diagram)
  const vector = widestVector(diagram)
  return narrow
    ? { width: 20 + lanes * (event + vector + 4), height: HEAD + NOTES + 14 + 27 * slots }
    : { width: NAMES + 20 + slots * (Math.max(event, vector) + 4), height: NOTES + 20 + 70 * lanes }
}

/** Time runs to the right, or downwards on a narrow stage. */
export const sheetOf = (room: Room, diagram: GivenDiagram): GivenSheet => (room.narrow ? upright : level)(diagram, room)

function level(diagram: GivenDiagram, { width, height }: Room): GivenSheet {
  const slots = slotsOf(diagram)
  const step = Math.min(170, (width - NAMES - 20) / slots)
  const { pitch, across } = spreadLanes(diagram.lanes.length, 3, height - NOTES - 17, 150)
  const left = (width - NAMES - step * slots) / 2
  const widest = Math.max(widestEvent(diagram), widestVector(diagram))
  const size = Math.max(14, Math.floor(Math.min(24, pitch / 5, (14 * (step - 8)) / widest)))
  const at = (slot: number, lane: number) => ({ x: left + NAMES + (slot - 0.5) * step, y: across(lane) })
  return {
    at,
    slots,
    size,
    stampAt: besideLane(size),
    spots: new Map(
      diagram.lanes.map((_, i) => [laneId(i), { x: left + NAMES / 2, y: at(0, i).y, width: NAMES - 16, height: 48 }]),
    ),
    band: (lane) => ({ x: 8, y: across(lane - 0.5) + 3, width: width - 16, height: pitch - 6 }),
    notes: { x: 24, y: height - NOTES - 11, width: width - 48, height: NOTES },
    noteSize: 20,
    noteLines: 2,
    figure: Math.min(70, pitch - 10),
  }
}

function upright(diagram: GivenDiagram, { width, height }: Room): GivenSheet {
  const slots = slotsOf(diagram)
  const step = (height - HEAD - NOTES - 14) / slots
  const { pitch, across } = spreadLanes(diagram.lanes.length, 10, width - 10)
  const indent = (pitch - widestVector(diagram)) / 2
  const at = (slot: number, lane: number) => ({ x: across(lane - 0.5) + indent, y: HEAD + (slot - 0.5) * step })
  return {
    at,
    slots,
    size: indent > 28 && step > 34 ? 17 : 14,
    stampAt: (_side, event) => ({ x: event / 2 + 4, y: 0, anchor: 'start' }),
    spots: new Map(
      diagram.lanes.map((_, i) => [laneId(i), { x: at(0, i).x, y: 22, width: 2 * indent + 14, height: 34 }]),
    ),
    band: (lane) => ({ x: across(lane - 0.5) + 1, y: 5, width: pitch - 2, height: height - NOTES - 21 }),
    notes: { x: 12, y: height - NOTES - 8, width: width - 24, height: NOTES },
    noteSize: 15,
    noteLines: 3,
    figure: 0,
  }
}
