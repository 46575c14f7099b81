import type { ProcessId } from '../../../../kit/index.ts'
import {
  type Box,
  clamp,
  middleOf,
  type Placed,
  type Layout,
  type Point,
  type Room,
  type Route,
  straight,
} from '../../../../ui/index.ts'

/** One laptop and what belongs to it. */
export interface Seat {
  id: ProcessId
  screen: Box
  /** The height of the title bar, and the rest of the screen. */
  bar: number
  body: Box
  /** The owner stands beside the laptop, or else looks out of its title bar. */
  standing: (Point & { size: number; facing: 'left' | 'right' }) | null
  /** Where its messages leave. Null on a phone, which has no room for aerials. */
  aerial: Point | null
  /** The row for updates that the others lack. */
  note: Box
}

export interface DeskLayout extends Layout {
  seats: readonly Seat[]
  /** The ground that the laptops stand on; null on a phone. */
  desk: number | null
  /** Between two laptops the verdict is a large sign, and otherwise one line. */
  verdict: Box & { isLarge: boolean }
}

export function layOutDesk(room: Room, processes: readonly Placed[]): DeskLayout {
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const laid = room.narrow ? stacked(room, ids) : inRow(room, ids)
  const spots = new Map(laid.seats.map(({ id, screen }) => [id, { ...screen, ...middleOf(screen) }]))
  const way = (from: ProcessId, to: ProcessId): Route | null => {
    const [a, b] = [from, to].map((id) => laid.seats.find((seat) => seat.id === id))
    if (a === undefined || b === undefined) return null
    return a.aerial && b.aerial
      ? arc(a.aerial, b.aerial, (Math.abs(ids.indexOf(from) - ids.indexOf(to)) / (ids.length - 1)) ** 1.5)
      : across(a.screen, b.screen)
  }
  return {
    ...laid,
    spots,
    // On a phone, a pill would cover the screen that it passes.
    ...(room.narrow && ids.length > 2 && { mostPills: 0 }),
    route: way,
  }
}

type Laid = Pick<DeskLayout, 'seats' | 'desk' | 'verdict'>

function seat(id: ProcessId, screen: Box, rest: Pick<Seat, 'standing' | 'aerial' | 'note'>): Seat {
  const bar = screen.height < 190 ? 38 : 50
  return { id, screen, bar, body: { ...screen, y: screen.y + bar, height: screen.height - bar }, ...rest }
}

function inRow({ width, height }: Room, ids: readonly ProcessId[]): Laid {
  const isPair = ids.length === 2
  const isLow = height < 380
  const side = isPair ? clamp(width * 0.1, 70, 150) : ids.length > 3 ? 26 : 36
  const gap = isPair ? clamp(width * 0.15, 140, 220) : ids.length > 3 ? 40 : 56
  const wide = Math.min(520, (width - 2 * side - gap * (ids.length - 1)) / ids.length)
  const above = isLow ? 52 : isPair ? 84 : 112
  const below = (isLow ? 58 : isPair ? 76 : 70) + (isPair ? 0 : 32)
  const high = Math.min(340, height - above - below)
  const top = above + (height - above - below - high) * 0.6
  const left = (width - ids.length * wide - (ids.length - 1) * gap) / 2
  const desk = top + high
  const seats = ids.map((id, i) => {
    const x = left + i * (wide + gap)
    const size = Math.min(side * 1.75, high)
    const facing = i === 0 ? 'right' : 'left'
    const owner = { x: i === 0 ? x - side / 2 - 6 : x + wide + side / 2 + 6, y: desk + 34, size, facing } as const
    const aerial = { x: x + wide * (isPair ? 0.62 - 0.24 * i : 0.5), y: top - 22 }
    const note = { x: x - 12, y: desk + (isLow ? 22 : isPair ? 29 : 25), width: wide + 24, height: isLow ? 30 : 36 }
    return seat(id, { x, y: top, width: wide, height: high }, { standing: isPair ? owner : null, aerial, note })
  })
  const verdict = isPair
    ? { x: left + wide + 18, y: top - 10, width: gap - 36, height: high, isLarge: true }
    : { x: 0, y: desk + below - 38, width, height: 32, isLarge: false }
  return { seats, desk, verdict }
}

function stacked({ width, height }: Room, ids: readonly ProcessId[]): Laid {
  const columns = ids.length > 3 ? 2 : 1
  const rows = Math.ceil(ids.length / columns)
  const gap = rows > 2 ? 36 : 46
  const wide = (width - 6) / columns - 18
  const high = Math.min(260, (height - 46) / rows - gap)
  const top = 14 + (height - 46 - rows * (high + gap)) / 2
  const seats = ids.map((id, i) => {
    const x = 12 + (i % columns) * (wide + 18)
    const y = top + Math.floor(i / columns) * (high + gap)
    const note = { x, y: y + high + gap / 2 - 12, width: wide - (columns > 1 ? 0 : rows > 2 ? 76 : 104), height: 24 }
    return seat(id, { x, y, width: wide, height: high }, { standing: null, aerial: null, note })
  })
  return { seats, desk: null, verdict: { x: 0, y: top + rows * (high + gap) - 3, width, height: 30, isLarge: false } }
}

/** Over the laptops. `share` is its part of the greatest height. */
function arc(a: Point, b: Point, share: number): Route {
  const peak = Math.min(a.y - 20, 96) * share
  return (t) => ({ x: a.x + (b.x - a.x) * t, y: a.y - 4 * peak * t * (1 - t) })
}

/** Through the gap between two screens on a phone. */
function across(a: Box, b: Box): Route {
  const end = (box: Box, other: Box): Point => {
    if (box.y === other.y) return { x: box.x + (box.x < other.x ? box.width : 0), y: box.y + box.height / 2 }
    // A way past another screen follows its edge.
    const inset = Math.abs(box.y - other.y) > 2 * box.height ? -2 : Math.min(66, box.width * 0.16 + 8)
    return { x: box.x + box.width - inset, y: box.y + (box.y < other.y ? box.height : 0) }
  }
  return straight(end(a, b), end(b, a))
}
