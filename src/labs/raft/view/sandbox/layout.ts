import type { ProcessId } from '../../../../kit/index.ts'
import { type Box, clamp, gapsInRow, type LabProps, type Room, roomForNames } from '../../../../ui/index.ts'
import { bridgeLayout, type RaftLayout, type Sizes } from '../stage/layout.ts'
import { NETWORK, type Parts } from './parts.ts'

/** The places of the parts above and below the bridge. */
export interface Bands {
  /** The line of the sides' banners. */
  banner: Pick<Box, 'y' | 'height'>
  /** From the first row of the logs to the end of the notes below them. */
  logs: Pick<Box, 'y' | 'height'>
  data: Pick<Box, 'y' | 'height'>
  /** Where the unusual settings are named. */
  rules: 'controls' | 'pier' | 'line'
}

export interface SandboxLayout extends RaftLayout {
  bands: Bands
  parts: Parts
}

/** The heights of the clients' corners, of the line of unusual settings, and of the scissors' line where they need their own. */
const CORNERS = 92
const RULES = 22
const SCISSORS = 24
/** Messages begin this far above the aerials, clear of the timers and power buttons. */
const LIFT = 10
/** The height of a client in a corner. */
const SMALL_PERSON = 44
/** The height below the shelf that the timers need. */
const TIMERS = 196
/** In a lower room, a beat without banners takes their place. */
const LOW = 360

/** The least height of each layout, and its least width with up to five, six, seven and more servers. */
const LAYOUTS = {
  phone: { height: 345, widths: [320, 320, 320, 360] },
  desk: { height: 380, widths: [620, 760, 760, 760] },
  slide: { height: 340, widths: [620, 680, 700, 700] },
  slideWithData: { height: 480, widths: [620, 680, 700, 700] },
} as const

/** The size of the words on the bridge, and the height of their shelf. */
const LETTERING = { small: { font: 13, shelf: 40 }, normal: { font: 14, shelf: 48 }, large: { font: 17, shelf: 59 } }

export const leastRoom =
  (
    servers: number,
    { banners, applied }: Pick<Parts, 'banners' | 'applied'>,
    { presenting, scale = 1 }: Pick<LabProps<unknown>, 'presenting' | 'scale'>,
  ) =>
  (narrow: boolean) => {
    const wide = presenting && applied ? 'slideWithData' : presenting || scale > 1 ? 'slide' : 'desk'
    const { height, widths } = LAYOUTS[narrow ? 'phone' : wide]
    const width = widths[Math.max(0, servers - 5)] ?? widths[3]
    if (!banners && !applied) return { width: narrow ? width : clamp(100 * servers, 500, 680), height: 320 }
    return narrow ? { width, height, isRigid: true } : { width, height }
  }

/** The bridge with everything in a fixed place. `ids` are the servers from left to right. */
export function layOutSandbox(room: Room, ids: readonly ProcessId[], parts: Parts): SandboxLayout {
  const { sizes, bands, sky } = measure(room, ids.length, parts)
  const { first, step, size, floor, shelf } = sizes
  const scissors = scissorsPlace(room, step, parts)
  const y = {
    aboveServers: bands.banner.y + 14,
    betweenServers: floor - 6,
    onShelf: floor + shelf / 2 + 1,
    onShelfEdge: floor + shelf - 5,
    inOwnRow: floor + shelf + SCISSORS / 2 + 1,
  }[scissors]
  const gaps = gapsInRow(ids, (i) => ({ x: first + (i - 0.5) * step, y }))
  const top = sizes.piers.length === 0 ? bands.banner.y : 0
  return {
    ...bridgeLayout(room, ids, sizes, sky - LIFT + (parts.banners ? 0 : bands.banner.height * 0.6), LIFT),
    bands,
    parts,
    namedFaults: bands.rules === 'controls' && parts.network ? NETWORK : [],
    area: { x: 0, y: top, width: room.width, height: floor - top },
    gaps: gaps.map((gap) => ({ ...gap, isNarrow: scissors === 'betweenServers' })),
    powerAt: () => (step < 68 ? { x: 0, y: -size * 0.8 - 14 } : { x: -size * 0.5, y: -size * 0.52 }),
  }
}

/** Scissors need their own row if *Heal* would touch the terms. Lessons and short phones need that room for the logs. */
function scissorsPlace({ narrow, height }: Room, step: number, { isStaged, banners }: Parts) {
  const isTight = step < 102
  if (isTight && isStaged && !banners) return 'aboveServers'
  if (narrow && height < 480 && step >= (banners && height < 440 ? 52 : 66) + roomForNames(13)) return 'betweenServers'
  if (isTight) return 'inOwnRow'
  return step < 130 ? 'onShelfEdge' : 'onShelf'
}

function letteringOf({ width, height, narrow }: Room, step: number, { isStaged, applied }: Parts) {
  if (narrow && !(isStaged && width >= 480)) return LETTERING.small
  return step >= 180 && height >= (applied ? 600 : 420) ? LETTERING.large : LETTERING.normal
}

/** Hidden parts move the bridge only where room is short: on a narrow or a low stage. */
function measure({ width, height, narrow }: Room, count: number, parts: Parts) {
  const hasEnds = !narrow && width >= (parts.clients ? 620 : 800)
  const side = hasEnds ? Math.round(clamp(width * 0.14, width >= 800 ? 150 : 104, 200)) : 0
  const [left, right] = hasEnds ? [side + 26, side + 6] : [count > 5 ? 3 : 20, 5]
  const step = Math.min(210, (width - left - right) / count)
  const first = (left + width - right - step * (count - 1)) / 2
  const isShort = !parts.banners && (narrow || height < LOW)
  const corners = !hasEnds && parts.clients ? CORNERS : 0
  const room = height - corners
  const isLow = narrow && height < 440
  const tall = isLow ? 24 : step < 140 && room > 400 ? 44 : 30
  const banner = { y: corners || 10, height: isShort ? clamp(room - LOW + 30, 20, 30) : tall }
  const usualSize = Math.round(
    Math.min(
      step * (step < 68 || (narrow && isShort && step < 90) ? 0.8 : isLow ? 0.74 : 0.64),
      Math.max(room * 0.18, isShort ? Math.min(65, room * 0.2) : 0),
      150,
    ),
  )
  const usualSky = Math.round(clamp((room - 260) * (narrow && (parts.isStaged || !isLow) ? 0.28 : 0.24), 26, 130))
  const usualFloor = banner.y + banner.height + 4 + usualSky + Math.round(usualSize * 1.15)
  const { font, shelf } = letteringOf({ width, height, narrow }, step, parts)
  const hasPier = side >= 150 && (parts.isStaged || height - usualFloor - shelf >= 235)
  const lowered = parts.isStaged || narrow ? 0 : clamp(height - usualFloor - shelf - TIMERS, 0, 110) * parts.spare
  const size = usualSize + clamp(step * 0.72 - usualSize, 0, lowered / 2) * parts.spare
  const sky = usualSky + lowered - (size - usualSize) * 1.15
  const floor = usualFloor + lowered
  const rules = !parts.isStaged && hasPier ? 'controls' : hasPier ? 'pier' : 'line'
  const line = parts.rules && !hasPier ? RULES : 0
  const card = parts.applied ? (room >= 470 ? 52 : isLow ? 34 : 40) : 0
  const data = { y: height - line - (side >= 150 && line === 0 && parts.applied ? 12 : 4) - card, height: card }
  const hasScissors = scissorsPlace({ width, height, narrow }, step, parts) === 'inOwnRow'
  const top = floor + shelf + (hasScissors ? SCISSORS + 6 : isLow ? 6 : 10)
  const person = !hasEnds ? SMALL_PERSON : Math.min(Math.max(size * 1.1, 70), floor - font * 5.6)
  // A bubble ends before the banner or sign of the first server.
  const words = parts.banners ? Math.min(side - 14, 150) : first - step / 2 - 2 * font
  const stand = (way: 1 | -1) =>
    !hasEnds
      ? cornerStand(way, width, parts.banners ? banner.y + banner.height + 16 : undefined)
      : endStand(way, { width, floor, person, side, words })
  const pier = { x: 0, y: floor + shelf, width: side * 0.96, height: height - floor - shelf }
  const piers = !hasEnds ? [] : [pier, { ...pier, x: width - pier.width }]
  const below = pier.height - line
  const stands = [stand(1), stand(-1)] as const
  const sizes: Sizes = { width, size, step, first, floor, shelf, below, person, font, piers, stands }
  const bands: Bands = { banner, logs: { y: top, height: data.y - 4 - top }, data, rules }
  return { sky, bands, sizes }
}

/** On a narrow stage, a client stands in an upper corner. Its messages begin at `handY`, clear of any words. */
export function cornerStand(way: 1 | -1, width: number, handY?: number): Sizes['stands'][0] {
  const x = way > 0 ? 37 : width - 37
  const y = SMALL_PERSON + 4
  const bubble = { to: { x: x + way * 17, y: y - SMALL_PERSON / 2 }, side: way > 0 ? 'right' : 'left' } as const
  const hand = handY ? { x: x - way * 24, y: handY } : { x: x + way * 16, y }
  return { x, y, isOnBridge: false, hand, bubble, room: width / 2 - 91, behind: null }
}

/** Otherwise it stands at its end of the bridge. */
function endStand(
  way: 1 | -1,
  { width, floor, person, side, words }: Pick<Sizes, 'width' | 'floor' | 'person'> & { side: number; words: number },
): Sizes['stands'][0] {
  const x = way > 0 ? side / 2 : width - side / 2
  return {
    x,
    y: floor,
    isOnBridge: true,
    hand: { x: x + way * 0.26 * person, y: floor - person * 0.55 },
    bubble: { to: { x, y: floor - person - 6 } },
    room: words,
    behind: side < 160 ? null : x + way * (side * 0.4),
  }
}
