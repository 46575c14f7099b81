import type { ProcessId } from '../../../kernel/types.ts'
import type { Box, Point } from '../../../ui/stage/geometry.ts'
import {
  curved,
  middleOf,
  type Plan,
  type Room,
  type Route,
  type Spot,
  type Standing,
} from '../../../ui/stage/scene/plan.ts'
import type { Lookup } from '../protocol/config.ts'
import { numberOf } from '../protocol/rules.ts'

/** A card with a head, a line for each address, and a foot. */
export interface Sheet extends Box {
  head: number
  pitch: number
  slots: number
}

export interface DiscoveryPlan extends Plan {
  narrow: boolean
  source: Sheet | null
  books: ReadonlyMap<ProcessId, Sheet>
  /** From the source of the addresses to each caller. */
  copies: readonly Route[]
}

const FOOT = 34
/** The middle of a line, from the top of its card. */
export const lineY = ({ head, pitch }: Sheet, slot: number): number => head + pitch * (slot + 0.5)

/** Centres a card in a cell. */
function sheetIn(cell: Box, slots: number, narrow: boolean, foot = FOOT): Sheet {
  const head = narrow || cell.height < 230 ? 42 : 76
  const pitch = Math.min(narrow ? 36 : 54, (cell.height - head - foot) / slots)
  const height = head + pitch * slots + foot + (head > 42 ? 10 : 0)
  const width = Math.min(cell.width, 350)
  return {
    x: cell.x + (cell.width - width) / 2,
    y: cell.y + (cell.height - height) / 2,
    width,
    height,
    head,
    pitch,
    slots,
  }
}

/** Divides a band into cells: side by side if narrow, else one above the other. */
function cell(band: Box, i: number, count: number, narrow: boolean): Box {
  const gap = narrow ? 8 : 16
  const size = ((narrow ? band.width : band.height) - gap * (count - 1)) / count
  return narrow
    ? { ...band, x: band.x + i * (size + gap), width: size }
    : { ...band, y: band.y + i * (size + gap), height: size }
}

function bands({ width, height, narrow }: Room, instances: number): [Box, Box, Box] {
  const across = (from: number, to: number): Box => ({ x: 8, y: from, width: width - 16, height: to - from })
  const down = (from: number, to: number): Box => ({
    x: from * width,
    y: 10,
    width: (to - from) * width,
    height: height - 24,
  })
  if (!narrow) return [down(0.025, 0.25), down(0.335, 0.595), down(0.73, 0.99)]
  const [top, bottom, gap] = [instances > 3 ? 164 : 130, height - 122, 12 + Math.max(0, height - 440) / 6]
  return [across(4, top), across(top + gap, bottom - 2 * gap), across(bottom, height)]
}

export function layOut(lookup: Lookup, room: Room, processes: readonly Standing[]): DiscoveryPlan {
  const { narrow } = room
  const named = (pattern: RegExp) => processes.map(({ id }) => id).filter((id) => pattern.test(id))
  const [callers, balancers, instances, servers] = [named(/^c\d/), named(/^lb/), named(/^f\d/), named(/^r\d/)]
  const [first, second, third] = bands(room, instances.length)
  const [spots, books] = [new Map<ProcessId, Spot>(), new Map<ProcessId, Sheet>()]
  const place = (ids: ProcessId[], band: Box, slots: number) => {
    for (const [i, id] of ids.entries()) {
      const sheet = sheetIn(cell(band, i, ids.length, narrow), slots, narrow)
      books.set(id, sheet)
      spots.set(id, { ...middleOf(sheet), width: sheet.width, height: sheet.height })
    }
  }
  const isBalanced = lookup === 'balancer'
  const hasRegistry = !isBalanced && lookup !== 'hardcoded'
  if (isBalanced) place(callers, first, balancers.length)
  place(isBalanced ? balancers : callers, second, instances.length)
  const source = isBalanced
    ? null
    : sheetIn(first, narrow ? Math.ceil(instances.length / 3) : instances.length, narrow, hasRegistry ? 54 : 14)
  if (source !== null && hasRegistry)
    for (const [i, id] of servers.entries())
      spots.set(id, {
        x: source.x + (source.width * (i + 1)) / (servers.length + 1),
        y: source.y + source.height - 28,
        r: 16,
      })
  for (const [i, id] of instances.entries()) {
    const box = cell(third, i, instances.length, narrow)
    const height = narrow ? 60 : Math.min(room.width > 1200 ? 112 : 84, box.height - 8)
    const rack = {
      x: narrow ? middleOf(box).x - (hasRegistry ? 18 : 0) : box.x + 20 + height / 2,
      y: narrow ? box.y + 32 : middleOf(box).y,
      width: height,
      height,
    }
    spots.set(id, rack)
    if (hasRegistry)
      spots.set(
        `m${numberOf(id)}`,
        narrow
          ? { x: rack.x + 52, y: rack.y, r: 16 }
          : { x: rack.x + height / 2 + (height > 100 ? 166 : 124), y: rack.y - height / 2 + 8, r: 16 },
      )
  }
  const route = routesOf({ spots, narrow, source, books }, servers, callers)
  const copies = callers.flatMap((id) => route(servers[0] ?? '', id) ?? [])
  return { spots, route, narrow, source, books, copies }
}

/** Paths run from the source to the callers, and from each line of an address list to its target. */
function routesOf(
  { spots, narrow, source, books }: Omit<DiscoveryPlan, 'copies'>,
  servers: readonly ProcessId[],
  callers: readonly ProcessId[],
) {
  const axis = narrow ? 'y' : 'x'
  const forward = (from: ProcessId, to: ProcessId): Route | null => {
    const [sheet, target] = [servers.includes(from) ? source : books.get(from), spots.get(to)]
    if (sheet === undefined || sheet === null || target === undefined || 'r' in target) return null
    if (books.has(from) && callers.includes(to)) return null
    const line = books.has(from) ? sheet.y + lineY(sheet, numberOf(to) - 1) : middleOf(sheet).y
    const start: Point = narrow
      ? { x: middleOf(sheet).x, y: sheet.y + sheet.height }
      : { x: sheet.x + sheet.width, y: line }
    return curved(
      start,
      narrow ? { x: target.x, y: target.y - target.height / 2 } : { x: target.x - target.width / 2, y: target.y },
      axis,
    )
  }
  return (from: ProcessId, to: ProcessId): Route | null => {
    const back = forward(to, from)
    return forward(from, to) ?? (back && ((share) => back(1 - share)))
  }
}
