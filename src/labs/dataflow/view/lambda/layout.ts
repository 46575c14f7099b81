import {
  type Box,
  clamp,
  curved,
  type Layout,
  type Room,
  type Route,
  row,
  type Spot,
  type Standing,
} from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { standing } from '../parts/Cast.tsx'
import { workersIn } from '../parts/layout.ts'

export const COLORS = { batch: 'var(--blue)', speed: 'var(--green)', unread: 'var(--dim)' }

export interface LambdaLayout extends Layout {
  log: Box
  batch: Box
  speed: Box
  sum: Box
  /** The master and the workers stand on its lower edge. */
  bench: Box
}

export type Drawn = { view: FlowView; layout: LambdaLayout }
type Boxes = Pick<LambdaLayout, 'log' | 'batch' | 'speed' | 'sum' | 'bench'> & { crew: [string, Spot][] }

export function layout(room: Room, processes: readonly Standing[]): LambdaLayout {
  const { crew, ...boxes } = room.narrow ? downwards(room) : across(room)
  const ids = ['m1', ...workersIn(processes)]
  const seats = row(boxes.bench, ids.length).map(({ x, y, width, height }, i): [string, Spot] => {
    const r = Math.min(width * 0.4, height / 2)
    return [ids[i] ?? '', { x: x + width / 2, y: y + height - r, r }]
  })
  // A wall through the log or a view would seem to divide the data.
  return { ...boxes, spots: new Map([...crew, ...seats]), hasSideLetters: true }
}

function across({ width, height }: Room): Boxes {
  const r = clamp(height * 0.085 - 5, 16, Math.min(42, width * 0.03))
  const isTall = height > 330
  const log = { x: 2 * r + 44, y: isTall ? 36 : 26, width: width - 2 * r - 60, height: clamp(height * 0.16, 56, 96) }
  const ground = height - (isTall ? 48 : 24)
  const top = log.y + log.height + clamp(height * 0.2 - 22, 30, 110)
  const card = { y: top, width: width * 0.325, height: Math.min(170, ground - 2.7 * r - top - (isTall ? 20 : 0)) }
  return {
    log,
    batch: { ...card, x: 16 },
    speed: { ...card, x: 16 + width * 0.37 },
    sum: { ...card, x: 16 + width * 0.74, width: width * 0.26 - 32 },
    bench: { x: 16, y: ground - 2 * r, width: width * 0.695, height: 2 * r },
    crew: [
      ['l1', { x: 24 + r, y: log.y + log.height - r, r }],
      ['s1', { x: 16 + width * 0.74 + r, y: ground - r, r }],
      ['c1', standing(width - 44, ground, 2.6 * r)],
    ],
  }
}

function downwards({ width, height }: Room): Boxes {
  const log = { x: 6, y: 52, width: width - 12, height: 56 }
  const card = { y: 108 + height * 0.1, width: width / 2 - 16, height: clamp(height * 0.9 - 280, 70, 130) }
  return {
    log,
    batch: { ...card, x: 6 },
    speed: { ...card, x: width / 2 + 10 },
    sum: { x: 6, y: height - 76, width: width - 190, height: 70 },
    bench: { x: 6, y: card.y + card.height + 22, width: width - 12, height: 42 },
    crew: [
      ['l1', { x: 42, y: 32, r: 17 }],
      ['s1', { x: width - 146, y: height - 43, r: 20 }],
      ['c1', standing(width - 22, height - 23, 52)],
    ],
  }
}

const LINES_PER_STEP = 6

/** The part of the strip after line `from`, up to line `to`. The lines shrink in steps, so that all stay in view. */
export function stretchOf({ view, layout: { log } }: Drawn, from: number, to: number): Box {
  const pitch = log.width / (Math.ceil(Math.max(1, view.log.length) / LINES_PER_STEP) * LINES_PER_STEP)
  return { ...log, x: log.x + from * pitch, width: (to - from) * pitch }
}

/** The way from a line to the speed view, for the words of one count task. */
export function laneOf(drawn: Drawn, line: number, task: number): Route {
  const { log, speed } = drawn.layout
  const { x, y, width, height } = stretchOf(drawn, line - 1, line)
  const start = clamp(x + width / 2, log.x + 110, log.x + log.width - 110) + (task - 1) * 90
  return curved({ x: start, y: y + height }, { x: speed.x + speed.width * (0.15 + 0.35 * task), y: speed.y }, 'y')
}
