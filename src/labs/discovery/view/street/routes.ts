// Requests take the road. Lookups, checks and reports fly, so that a reader can tell the two apart.
import type { Flying, ProcessId } from '../../../../kit/index.ts'
import {
  along,
  arcOver,
  bent,
  clamp,
  distance,
  type Look,
  type Point,
  reversed,
  type Route,
} from '../../../../ui/index.ts'
import type { House, Street } from './places.ts'

export const ENVELOPE = 'M-11-8h22l-11 8.5zM-11-5.5l11 8.5 11-8.5v13.5h-22z'
export const HEART = 'M0 7c-13-8-6-18 0-10c6-8 13 2 0 10z'
/** The colour of everything that helps to find an instance. */
export const HELPER = 'var(--teal)'

/** The corners of a house's own road. The farthest house has the lowest, so that no two cross. */
export function branchTo({ fork, road, houses }: Street, door: Point): Point[] {
  const index = [...houses.values()].findIndex(({ x }) => x === door.x)
  if (fork === null || index < 0) return []
  const y = door.y + (road * (index + 0.8)) / (houses.size + 0.3)
  return [
    { x: fork, y: door.y + road / 2 },
    { x: fork + road, y },
    { x: door.x, y },
  ]
}

function byRoad(street: Street, from: Point, to: Point): Route {
  const { road, bend } = street
  const branch = branchTo(street, to)
  if (branch.length > 0) return along([from, { x: from.x, y: from.y + road / 2 }, ...branch, to])
  const a = from.y + road / 2
  const b = to.y + road / 2
  const turn = a === b ? [] : [a, b].map((y) => ({ x: bend, y }))
  return along([from, { x: from.x, y: a }, ...turn, { x: to.x, y: b }, to])
}

export const roofOf = ({ x, y, height, gable }: House): Point => ({ x, y: y - height - (gable || 14) })

function aerialOf({ booths, homes, spots }: Street, id: ProcessId, towards: number): Point | undefined {
  const sheet = booths.get(id)?.sheet
  const home = homes.get(id)
  const spot = spots.get(id)
  if (sheet !== undefined) return { x: sheet.x + sheet.width / 2, y: sheet.y - 2 }
  if (spot === undefined || !('r' in spot)) return home && roofOf(home)
  return home
    ? { x: spot.x, y: spot.y - spot.r * 1.6 }
    : { x: spot.x + Math.sign(towards - spot.x) * spot.r, y: spot.y }
}

function byAir({ narrow }: Street, a: Point, b: Point, ceiling = 22): Route {
  const headroom = Math.max(0, (a.y + b.y) / 2 - ceiling)
  return arcOver(a, b, narrow && Math.abs(a.y - b.y) > 40 ? 0 : Math.min(headroom, clamp(distance(a, b) / 7, 22, 64)))
}

/** The path between two processes, with each instance at its present address. */
export function routeOf(street: Street, from: ProcessId, to: ProcessId): Route | null {
  const { booths, homes, spots } = street
  const doorOf = (id: ProcessId) => booths.get(id) ?? (id.startsWith('f') ? homes.get(id) : undefined)
  const start = doorOf(from)
  const end = doorOf(to)
  const home = homes.get(from)
  if (start && end) return byRoad(street, start, end)
  if (from.startsWith('r') && to.startsWith('r')) return null
  if (home !== undefined && home === homes.get(to)) {
    const a = spots.get(from)
    const b = spots.get(to)
    return a && b && street.hasAgents ? bent(a, b, (Math.sign(a.y - b.y) * home.width) / 2 / distance(a, b)) : null
  }
  const xOf = (id: ProcessId) => (spots.get(id) ?? homes.get(id))?.x ?? 0
  // On a phone the houses lie below the catalogue, so their reports reach its foot.
  const { narrow, source } = street
  const foot = narrow && source !== null && { x: source.x + source.width * 0.15, y: source.y + source.height }
  const endOf = (id: ProcessId, other: ProcessId) =>
    foot && id.startsWith('r') && homes.has(other) ? foot : aerialOf(street, id, xOf(other))
  const a = endOf(from, to)
  const b = endOf(to, from)
  return a && b ? byAir(street, a, b) : null
}

/** The path between a caller or load balancer and an address, where its instance may no longer be. */
function toAddress(street: Street, from: ProcessId, to: ProcessId, address: string, flies: boolean): Route | undefined {
  const house = street.houses.get(address)
  const isBack = from.startsWith('f')
  const booth = street.booths.get(isBack ? to : from)
  if (house === undefined || booth === undefined || !(isBack || to.startsWith('f'))) return undefined
  const { x, y, width, height } = booth.sheet
  // On a phone the houses lie below the list.
  const aerial = { x: x + width / 2, y: street.narrow ? y + height : y - 8 }
  const route = flies ? byAir(street, aerial, roofOf(house), ceilingOf(street)) : byRoad(street, booth, house)
  return isBack ? reversed(route) : route
}

/** A check flies below the registry, with room for its word. */
function ceilingOf({ source, spots, server, narrow }: Street): number {
  const registry = source === null && !narrow ? spots.get('r1') : undefined
  return registry === undefined ? 22 : registry.y + server / 2 + 36
}

/** On a phone, and where the registry is close above the roofs, the word on a check would cover names. */
const hasOpenSky = (street: Street): boolean =>
  !street.narrow && [...street.houses.values()].every((house) => roofOf(house).y >= ceilingOf(street))

/**
 * `listed` has the addresses in the catalogue, so that the report of another one is shown as news. With `hasStrikes`,
 * checks fly without words, which would cover the count above the lamps.
 */
export const looksFor =
  (listed: readonly string[], hasProbes: boolean, hasStrikes: boolean) =>
  ({ type, label, payload, from, to }: Flying, street: Street): Look | null => {
    const address = label.slice(type.length + 1)
    const color = payload && (type === 'Reply' || type === 'CheckReply') ? 'var(--notice)' : undefined
    const route = toAddress(street, from, to, address, type === 'Check' || type === 'CheckReply')
    switch (type) {
      case 'Request':
        return { icon: ENVELOPE, route }
      case 'Reply':
        return { text: payload ?? undefined, hollow: !payload, color, route }
      case 'Check':
      case 'CheckReply': {
        const word = type === 'Check' ? 'check' : color && 'failed'
        const text = route && !hasStrikes && hasOpenSky(street) ? word : undefined
        return { text, color: color ?? HELPER, hollow: type === 'Check', route }
      }
      case 'Alive':
        return hasProbes && street.hasAgents ? { icon: HEART, color: HELPER } : null
      case 'KeepAlive':
      case 'Heartbeat':
        return { icon: HEART, color: HELPER }
      default:
        if (address !== '' && type === 'Write' && !listed.includes(address))
          return { text: `new: ${address}`, color: HELPER }
        return payload ? { text: payload, color: HELPER, hollow: type === 'Query' } : null
    }
  }
