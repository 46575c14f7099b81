import {
  type Box,
  clamp,
  inset,
  type Layout,
  middleOf,
  type Point,
  type Room,
  row,
  type Spot,
  type Standing,
} from '../../../../ui/index.ts'
import { standing } from '../parts/Cast.tsx'
import { workersIn } from '../parts/layout.ts'

export interface Desk {
  robot: Point & { r: number }
  shelf: Box
  plank: Box
  tray: Box
}

export interface JobLayout extends Layout {
  paper: Box
  main: Box
  desks: ReadonlyMap<string, Desk>
  /** The middles of the headings above the workers and the trays. */
  headings: readonly [number, number]
  reducers: Box
}

/** The work flows downwards: shelves, trays, the shuffle, reducers. The text and the client are beside or above it. */
export function layout(room: Room, processes: readonly Standing[]): JobLayout {
  const { main, paper, crew } = frameOf(room)
  const ids = workersIn(processes)
  const cells = row(main, ids.length)
  const width = main.width / ids.length
  const isStacked = width < 120
  const top = main.y + 20
  const deskHeight = clamp(main.height * (isStacked ? 0.27 : 0.25), 62, 130)
  const size = isStacked ? Math.min(width - 4, deskHeight * 0.46) : Math.min(deskHeight * 0.8, width * 0.32)
  const ground = top + deskHeight
  const tray = { y: ground + 30, height: clamp(main.height * (room.narrow ? 0.2 : 0.15), 40, 90) }
  const height = clamp(main.height * (room.narrow ? 0.21 : 0.26), 72, 170)
  const reducers = { ...main, y: main.y + main.height - height, height }
  const spots = new Map<string, Spot>(crew)
  const desks = new Map<string, Desk>()
  for (const [i, id] of ids.entries()) {
    const { x, width: inner } = inset(cells[i] as Box, isStacked ? 2 : 8, 0)
    const r = size / 2
    const robot = isStacked ? { x: x + inner / 2, y: top + size * 0.72, r } : { x: x + r + 2, y: ground - r, r }
    // A cut passes around the whole desk.
    const whole = { x: x + 6, y: top + 14, width: inner - 12, height: tray.y + tray.height - top - 20 }
    spots.set(id, { ...middleOf(whole), width: whole.width, height: whole.height })
    const shelf = isStacked
      ? { x, y: top + size * 1.26, width: inner, height: deskHeight - size * 1.26 }
      : { x: x + size + 8, y: top + 4, width: inner - size - 8, height: deskHeight - 4 }
    const plank = { x, y: ground, width: inner, height: 7 }
    desks.set(id, { robot, shelf, plank, tray: { ...plank, ...tray } })
  }
  const headings = [main.y + 9, ground + 19] as const
  const area = { x: 0, y: 0, width: room.width, height: tray.y + tray.height + 36 }
  return { spots, paper, main, desks, headings, reducers, area }
}

/** With scissors below each gap between two desks. The master stays with the larger side. */
export function layoutWithGaps(room: Room, processes: readonly Standing[]): JobLayout {
  const laid = layout(room, processes)
  const ids = [...laid.desks.keys()]
  const gaps = [...laid.desks.values()].slice(1).map(({ tray }, i) => {
    const left = ids.slice(0, i + 1)
    const right = ids.slice(i + 1)
    const at = { x: tray.x - (laid.main.width / ids.length - tray.width) / 2, y: tray.y + tray.height + 18 }
    return left.length < right.length ? { at, left, right: [...right, 'm1'] } : { at, left: [...left, 'm1'], right }
  })
  return room.narrow ? laid : { ...laid, gaps }
}

function frameOf({ width, height, narrow }: Room): { main: Box; paper: Box; crew: [string, Spot][] } {
  if (narrow)
    return {
      paper: { x: 8, y: 6, width: width - 140, height: 86 },
      crew: [
        ['m1', { x: width - 96, y: 50, r: 21 }],
        ['c1', standing(width - 36, 71, 64)],
      ],
      main: { x: 6, y: 96, width: width - 12, height: height - 102 },
    }
  const aside = clamp(width * 0.17, 172, 250)
  const tall = clamp(height * 0.27, 70, 130)
  return {
    paper: { x: 14, y: 14, width: aside - 8, height: clamp(height * 0.36, 92, 170) },
    crew: [
      ['c1', standing(aside * 0.3, height - 28, tall)],
      ['m1', { x: aside * 0.74, y: height - 28 - tall * 0.28, r: tall * 0.28 }],
    ],
    main: { x: aside + 18, y: 8, width: width - aside - 28, height: height - 20 },
  }
}
