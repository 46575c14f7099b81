import type { ProcessId } from '../../../../kit/index.ts'
import { type Box, clamp, middleOf, type Point, type Room, row } from '../../../../ui/index.ts'
import type { Lookup } from '../../protocol/config.ts'
import { numberOf, processAt } from '../../protocol/rules.ts'
import { COUNTDOWN, type House, NAMES, type Sheet, type Street, type StreetLayout } from './places.ts'
import { routeOf } from './routes.ts'

/** Who stands on the stage, as plain data. */
export interface Cast {
  lookup: Lookup
  callers: readonly ProcessId[]
  balancers: readonly ProcessId[]
  /** Empty if the source is hidden. */
  servers: readonly ProcessId[]
  /** Whether one robot stands for all servers. */
  isMerged: boolean
  plots: readonly string[]
  /** The present address of each instance. */
  addresses: readonly string[]
  hasAgents: boolean
  isCut: boolean
  hasStrip: boolean
  hasFreePlot: boolean
}

const hasCountdown = ({ lookup }: Cast): boolean => lookup === 'dns' || lookup === 'configured'
const hasSheet = ({ lookup, servers }: Cast): boolean => lookup !== 'balancer' && servers.length > 0
/** A free plot makes room for a replacement, so that the other houses need not move. */
const plotCount = ({ plots, addresses, hasFreePlot }: Cast): number =>
  Math.max(plots.length, addresses.length + Number(hasFreePlot && addresses.length < 5))
const extraRows = ({ addresses }: Cast): number => Math.max(0, addresses.length - 3)

export function leastRoom(cast: Cast, narrow: boolean) {
  const booths = cast.callers.length + cast.balancers.length
  const rows = extraRows(cast)
  const columns = booths + Number(hasSheet(cast))
  if (narrow) return { width: Math.max(350, 116 * columns, 54 * plotCount(cast)), height: 412 + 20 * rows }
  return { width: Math.max(800, 128 * columns + 86 * plotCount(cast) + 40), height: 310 + 16 * rows }
}

export function layoutOf({ width, height, narrow }: Room, cast: Cast): StreetLayout {
  const stripHeight = cast.hasStrip ? (narrow ? 92 : height < 350 ? 70 : 88) : 0
  const bottom = height - stripHeight
  const hasFan = isBalanced(cast) && !narrow
  const tall = hasFan ? (cast.servers.length > 0 ? 400 : 345) : 325
  const unit = narrow ? clamp((bottom - 60) / 400, 0.68, 0.9) : clamp(Math.min(bottom / tall, width / 940), 0.66, 1.3)
  const road = Math.round(narrow ? 14 : (hasFan ? 60 : 28) * unit)
  const ground = bottom - NAMES - road
  const small = Math.max(36, Math.round(44 * unit))
  // On a low phone, the houses and the gap above them give way to the registry's servers.
  const squeeze = narrow ? clamp((350 + 20 * extraRows(cast) - bottom) / 2, 0, 12) : 0
  const wall = Math.round(narrow ? 124 * unit - squeeze : 156 * unit)
  const gap = 14 - squeeze + Math.max(0, (bottom - 400) / 3)
  const upper = narrow ? ground - wall - small - gap - NAMES - road : ground
  const street: Street = {
    spots: new Map(),
    booths: new Map(),
    houses: new Map(),
    homes: new Map(),
    vacant: null,
    source: null,
    grounds: [upper, ground],
    bend: width - 13,
    road,
    fork: null,
    hasAgents: cast.hasAgents,
    small,
    narrow,
    server: narrow || !cast.isMerged ? small : Math.round(66 * unit),
    strip: { x: 0, y: bottom, width, height: stripHeight },
  }
  const columns = cast.callers.length + cast.balancers.length + Number(cast.lookup !== 'hardcoded' && !isBalanced(cast))
  const wanted = columns > 2 ? 175 * columns * unit : Math.max(width * (plotCount(cast) > 3 ? 0.46 : 0.52), 400)
  const left = narrow ? width - 12 : Math.min(wanted, width - 40 - 86 * plotCount(cast))
  placeBooths(street, cast, { x: narrow ? 4 : 16, y: 8, width: left, height: upper - 8 }, unit)
  const from = narrow ? 2 : left + 28
  placeHouses(street, cast, { x: from, y: ground - wall, width: width - from - (narrow ? 20 : 12), height: wall })
  if (hasFan) street.fork = (street.booths.get(cast.balancers.at(-1) ?? '')?.x ?? 0) + 16
  if (!hasSheet(cast)) placeOnCloud(street, cast, narrow ? 26 : from + 110)
  return {
    ...street,
    showsPower: true,
    powerAt: (id) => powerOf(street, id),
    area: { x: 0, y: 0, width, height: bottom },
    route: (a, b) => routeOf(street, a, b),
  }
}

/** The small robots stand too close for a button at their side, so it is above them where the sky has room. */
function powerOf({ spots, narrow, small, server, source }: Street, id: ProcessId): Point | undefined {
  const spot = spots.get(id)
  if (source === null && id.startsWith('r') && !narrow) return { x: -server / 2 - 10, y: -server / 3 }
  const lift = id.startsWith('r') ? server / 2 + 26 : small / 2 + 18
  return spot && 'r' in spot && spot.r < small / 2 && !narrow && spot.y > lift + 16 ? { x: 0, y: -lift } : undefined
}

const isBalanced = ({ lookup }: Cast): boolean => lookup === 'balancer'

function sheetOf(width: number, slots: number, foot: number, most: number, unit: number): Omit<Sheet, keyof Point> {
  const head = Math.max(24, Math.round(30 * unit))
  const pitch = Math.floor(clamp((most - head - foot - 6) / slots, 18, Math.max(21, 31 * unit)))
  return { width, height: head + pitch * slots + foot + 6, head, pitch, slots }
}

/** A figure stands beside its list, or below it if several share the room. */
function placeBooths(street: Street, cast: Cast, box: Box, unit: number): void {
  const { narrow, spots, booths } = street
  const ids = [...cast.callers, ...cast.balancers]
  const count = ids.length + Number(hasSheet(cast))
  const ground = box.y + box.height
  const cells = row(box, Math.max(count, narrow ? 1 : 2))
  const isBeside = narrow || count <= 2
  for (const [i, id] of ids.entries()) {
    const cell = cells[i] as Box
    const isCaller = cast.callers.includes(id)
    const slots = isCaller && isBalanced(cast) ? cast.balancers.length : cast.addresses.length
    const foot = hasCountdown(cast) ? COUNTDOWN : 0
    const full = narrow
      ? 34 * (cell.width > 150 && (hasSheet(cast) || cast.servers.length === 0) ? 1.4 : 0.85)
      : 76 * unit
    const across = isCaller ? full : Math.max(36, full * 1.05)
    const size = isCaller ? across * (isBeside ? 2 : slots > 4 ? 0.9 : 1.15) : across * (isBeside ? 1 : 0.8)
    const most = isCaller && isBalanced(cast) ? 116 : 170 * Math.max(0.75, unit)
    const wide = Math.min(most, cell.width - (isBeside ? across + (narrow ? 6 : 14) : 10))
    const shape = sheetOf(wide, slots, foot, box.height - (isBeside ? 0 : size + 30), unit)
    const start = cell.x + (narrow || i === 0 ? Math.max(0, (cell.width - across - wide) / 6) : 8)
    const x = isBeside ? start + across / 2 : cell.x + cell.width / 2
    const corner = isBeside
      ? { x: start + across + (narrow ? 0 : 8), y: ground - shape.height - (narrow ? 4 : 16 * unit) }
      : { x: x - wide / 2, y: ground - size - 10 - shape.height }
    booths.set(id, { x, y: ground, size, width: cell.width, sheet: { ...shape, ...corner } })
    spots.set(id, { x, y: ground - size / 2, width: isCaller ? size / 2 : size, height: size })
  }
  const last = cells.at(-1) as Box
  if (hasSheet(cast)) placeSource(street, cast, last, unit)
}

/** Behind a load balancer, the registry stands in the sky, without its catalogue. */
function placeOnCloud(street: Street, { servers }: Cast, left: number): void {
  const size = street.narrow ? 32 : street.small
  street.server = size
  for (const [i, id] of servers.entries())
    street.spots.set(id, { x: left + i * (size + (street.narrow ? 6 : 44)), y: size * 0.8 + 4, r: size / 2 })
}

/** The servers stand on top of their catalogue. */
function placeSource(street: Street, cast: Cast, cell: Box, unit: number): void {
  const { narrow, server, spots } = street
  const width = Math.min(cell.width - 8, Math.max(124, 160 * unit))
  const lift = narrow ? 4 : 16 * unit
  const shape = sheetOf(width, cast.addresses.length, 0, cell.height - lift - server * 1.15 - (narrow ? 0 : 20), unit)
  const x = cell.x + (cell.width - width) * (narrow ? 0.8 : 0.75)
  const source = { ...shape, x, y: cell.y + cell.height - lift - shape.height }
  const seats = row(source, cast.isMerged ? 1 : cast.servers.length)
  street.source = source
  street.server = Math.min(server, (width / seats.length) * 1.02)
  for (const [i, id] of cast.servers.entries()) {
    const seat = (seats[i] ?? seats[0]) as Box
    spots.set(id, { x: seat.x + seat.width / 2, y: source.y - street.server / 2, r: street.server * 0.42 })
  }
}

function placeHouses(street: Street, cast: Cast, box: Box): void {
  const { spots, small } = street
  const all = row(box, plotCount(cast), box.height * 1.25).map((cell): House => {
    const width = cell.width - clamp(cell.width * 0.1, 4, 18)
    const robot = Math.round(Math.min(box.height * 0.52, width * 0.62))
    const gable = cast.hasAgents || isBalanced(cast) ? 0 : Math.min(small * 0.85, width * 0.3)
    const door = { x: middleOf(cell).x, y: box.y + box.height }
    return { ...door, width, height: box.height, gable, robot, cell: cell.width, hasWords: cell.width > small + 46 }
  })
  for (const [i, address] of cast.plots.entries()) street.houses.set(address, all[i] as House)
  street.vacant = all[cast.plots.length] ?? null
  for (const address of cast.addresses) {
    const id = processAt(address)
    const house = street.houses.get(address) as House
    const agent = `m${numberOf(id)}`
    street.homes.set(id, house).set(agent, house)
    const spot = { x: house.x, y: house.y - house.robot / 2, width: house.robot, height: house.robot }
    spots.set(id, spot)
    const x = house.hasWords ? house.x - house.width / 2 + small * 0.45 : house.x
    if (cast.hasAgents) spots.set(agent, { x, y: house.y - house.height - small / 2, r: small * 0.42 })
    // A cut parts machines. Where the agent is not drawn, its instance marks the machine's side.
    else if (cast.isCut) spots.set(agent, spot)
  }
}
