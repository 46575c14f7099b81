import {
  type Box,
  clamp,
  curved,
  type Layout,
  type Room,
  type Route,
  type Spot,
  type Standing,
} from '../../../../ui/index.ts'
import { standing } from '../parts/Cast.tsx'
import { tiles, workersIn } from '../parts/layout.ts'

export interface LambdaLayout extends Layout {
  log: Box
  batch: Box
  speed: Box
  sum: Box
  /** The way from a height in the log to the speed layer, for the words of one count task. */
  laneOf(task: number, from: number): Route
}

type Boxes = Pick<LambdaLayout, 'log' | 'batch' | 'speed' | 'sum' | 'laneOf'> & { crew: [string, Spot][] }

/** The lowest part of a layer's card, where its machines stand. */
export function benchOf({ x, y, width, height }: Box): Box {
  const tall = clamp(height * 0.36, 38, 70)
  return { x: x + 6, y: y + height - tall - 4, width: width - 12, height: tall }
}

export function layout(room: Room, processes: readonly Standing[]): LambdaLayout {
  const { crew, ...layout } = room.narrow ? downwards(room) : across(room)
  const ids = ['m1', ...workersIn(processes)]
  const seats = tiles(benchOf(layout.batch), ids.length, 0.85).map(({ x, y, width, height }, i): [string, Spot] => {
    const r = Math.min(width * 0.47, height * 0.39)
    return [ids[i] ?? '', { x: x + width / 2, y: y + height - r - 2, r }]
  })
  // In a close row, a power button stands above its worker.
  const powerAt = (id: string) => {
    const seat = seats.find(([one]) => one === id)?.[1]
    return !room.narrow && id !== 'm1' && seat && 'r' in seat && seat.r < 21 ? { x: 0, y: -seat.r - 12 } : undefined
  }
  return { ...layout, powerAt, spots: new Map([...crew, ...seats]) }
}

function across({ width, height }: Room): Boxes {
  const r = clamp(height * 0.075, 20, 38)
  const log = { x: 14, y: 2 * r + 22, width: width * 0.295, height: height - 2 * r - 36 }
  const card = { x: width * 0.425, width: width * 0.265, height: height / 2 - 20 }
  const speed = { ...card, y: height / 2 + 6 }
  const sum = { x: width * 0.79, y: 14, width: width * 0.21 - 14, height: height * 0.44 }
  const tall = height * 0.3
  return {
    log,
    speed,
    sum,
    batch: { ...card, y: 14 },
    crew: [
      ['l1', { x: 22 + r, y: log.y - r - 5, r }],
      ['s1', { x: sum.x + sum.width * 0.27, y: height - 30 - tall * 0.3, r: tall * 0.3 }],
      ['c1', standing(sum.x + sum.width * 0.75, height - 30, tall)],
    ],
    laneOf(task, from) {
      const y = speed.y + speed.height * (0.08 + 0.42 * task)
      return curved({ x: log.x + log.width, y: from }, { x: speed.x, y })
    },
  }
}

function downwards({ width, height }: Room): Boxes {
  const log = { x: 6, y: 44, width: width - 12, height: height * 0.3 }
  const card = { y: log.y + log.height + 42, width: width / 2 - 9, height: height * 0.7 - 168 }
  const speed = { ...card, x: width / 2 + 3 }
  return {
    log,
    speed,
    batch: { ...card, x: 6 },
    sum: { x: 6, y: height - 76, width: width - 124, height: 70 },
    crew: [
      ['l1', { x: 28, y: 27, r: 16 }],
      ['s1', { x: width - 86, y: height - 43, r: 20 }],
      ['c1', standing(width - 30, height - 23, 52)],
    ],
    laneOf(task) {
      const x = width * (0.42 + 0.22 * task)
      return curved({ x, y: log.y + log.height }, { x: speed.x + speed.width * (0.2 + 0.3 * task), y: speed.y }, 'y')
    },
  }
}
