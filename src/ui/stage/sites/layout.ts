import { must } from '../../../base/assert.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Size } from '../../use-size.ts'
import { arcOver } from '../figures/Machine.tsx'
import { type Box, boxAround, clamp } from '../geometry.ts'
import { boxOf, edgeOf, type Layout, middleOf, type Room, type Route } from '../scene/layout.ts'
import { along } from '../scene/routes.ts'
import { type Cable, layCables } from './cable-ways.ts'
import { type Islands, placeIslands, type Residents } from './islands.ts'

export interface SiteLayout extends Layout, Islands {
  area: Box
  cables: Cable[]
  /** The line below the islands, for the key, the sign and the settings. */
  foot: Box
  /** The record's card, unless it is folded away. */
  card: Box | null
  /** Whether the card lies over the map. */
  isCovered: boolean
}

/** An `offered` record folds away before the servers lose their words. A `needed` one stays while the map fits. */
export type RecordWish = 'none' | 'offered' | 'needed' | 'unfolded'

const FOOT = 34
const MARGIN = 8
const LEAST_CARD = { width: 360, height: 340 }
/** The stage of a slide. The table of three sites would have to scroll there. */
const SLIDE = { width: 960, height: 440 }

const islandsIn = (sites: readonly Residents[], { width, height }: Size) =>
  placeIslands(sites, { width, height: height - FOOT })

/** The smallest room of a phone's or a slide's shape that holds these sites. */
export function leastRoom(sites: readonly Residents[], narrow: boolean): Size {
  let room = narrow ? { width: 372, height: 300 } : { width: 680, height: 300 }
  while (islandsIn(sites, room) === null)
    room = { width: room.width + (room.height < 340 ? 0 : 10), height: room.height + 10 }
  return room
}

export function layOutSites(room: Room, sites: readonly Residents[], record: RecordWish): SiteLayout {
  const shared = record === 'none' ? null : share(room, sites, record)
  const { width, height } = shared?.map ?? room
  const placed = shared?.placed ?? islandsIn(sites, room) ?? islandsIn(sites, leastRoom(sites, room.narrow))
  const all = must(placed, 'room for the sites')
  const cables = layCables(all)
  const { size } = all.detail
  const isCovered = shared === null && record === 'unfolded'
  return {
    ...all,
    cables,
    isCovered,
    area: { x: 0, y: 0, width, height },
    foot: { x: MARGIN, y: height - FOOT, width: width - 2 * MARGIN, height: FOOT - 4 },
    card: isCovered ? { x: 2, y: 2, width: width - 4, height: height - 4 } : (shared?.card ?? null),
    spots: new Map(all.islands.flatMap(({ servers }) => servers.map((spot) => [spot.id, spot] as const))),
    hasCables: true,
    uncovered: wordsOn(all, cables),
    route: (from, to) => (isCovered ? null : routeBetween(from, to, all, cables)),
    powerAt: () => ({ x: -size * 0.45, y: -size * 0.52 }),
  }
}

/** The servers with their words, the sites' names and the cables' labels. */
const wordsOn = ({ islands, detail: { size, words, sign, title } }: Islands, cables: readonly Cable[]): Box[] => [
  ...islands.flatMap(({ servers }) => servers.map((spot) => ({ ...boxOf(spot), height: size + words }))),
  ...islands.map(({ land }) => boxAround({ x: middleOf(land).x, y: land.y + land.height - sign / 2 }, 3 * title, 8)),
  ...cables.map(({ label }) => boxAround(label, 30, 11)),
]

/** The map with the card beside it, or on a phone below it. Null if both do not fit. */
function share({ width, height, narrow }: Room, sites: readonly Residents[], record: RecordWish) {
  const isNeeded = record === 'needed'
  const taken = narrow ? height * 0.38 : clamp(width * 0.37, isNeeded ? 300 : LEAST_CARD.width + MARGIN, 560)
  const map = narrow ? { width, height: height - taken } : { width: width - taken, height }
  const [x, y] = narrow ? [MARGIN, map.height] : [map.width, MARGIN]
  const card = { x, y, width: width - x - MARGIN, height: height - y - MARGIN }
  const placed = islandsIn(sites, map)
  if (placed === null) return null
  const isRoomy = placed.detail.words > 0 && map.width >= 560 && card.height >= LEAST_CARD.height
  const isCutOff = record === 'offered' && sites.length > 2 && width <= SLIDE.width && height <= SLIDE.height
  return isNeeded || (isRoomy && !isCutOff) ? { map, card, placed } : null
}

/** Within a site a message hops over the heads. Between sites it takes the cable. */
function routeBetween(from: ProcessId, to: ProcessId, { islands, detail }: Islands, cables: Cable[]): Route | null {
  const everyone = islands.flatMap(({ site, servers, clients }) =>
    [...servers, ...clients].map((one) => ({ ...one, site })),
  )
  const [start, end] = [from, to].map((id) => everyone.find((one) => one.id === id))
  if (start === undefined || end === undefined || start === end) return null
  const cable = cables.find(({ a, b }) => [a, b].every((site) => site === start.site || site === end.site))
  const headOf = ({ x, y, height }: Box) => ({ x, y: y - height * 0.6 })
  if (cable === undefined) return arcOver(headOf(start), headOf(end), detail.size * 0.3)
  const way = cable.a === start.site ? cable.way : cable.way.toReversed()
  return along([edgeOf(start, way[0] ?? end), ...way, edgeOf(end, way.at(-1) ?? start)])
}
