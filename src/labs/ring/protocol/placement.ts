import { copiesOf, type Env, type ProcessId, type Versioned } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import type { RingConfig } from './config.ts'
import { hashFunctions } from './hash/functions.ts'
import { placeOf } from './store/shelf.ts'
import { type Circle, clockwise, comingCircle, isChanging, presentCircle, type RingView } from './store/view.ts'
import { givenKeyPlace, givenRing, hashAt } from './store/positions.ts'

/** A key's preference list under the configured layout. */
export interface Placement {
  /** The servers for reads and writes. Contains duplicates only with a deliberate bug. */
  readonly owners: readonly ProcessId[]
  /** The future owners during a join or leave; otherwise null. */
  readonly coming: readonly ProcessId[] | null
}

/** The key's position on the 2^32 circle. */
export function keyPlace(config: RingConfig, key: string): number {
  const hashed = placeOf(hashFunctions[config.hash], key)
  const start = givenRing(config)
  return start === null ? hashed : givenKeyPlace(start, key, hashed)
}

/** The inputs to key placement, available on both `env` and `world`. */
export interface PlacementInputs extends Versioned {
  readonly config: RingConfig
}

/** `servers` lists every server that has ever existed, in order. */
export function placement(
  at: PlacementInputs,
  view: RingView,
  servers: readonly ProcessId[],
  key: string,
  place: number,
): Placement {
  switch (at.config.layout) {
    case 'single':
      return { owners: servers.slice(0, 1), coming: null }
    case 'replicas':
      return { owners: servers, coming: null }
    case 'ranges':
      return { owners: [servers[rangeOf(key, servers.length, at.config.splitAt)] as ProcessId], coming: null }
    case 'ring':
      return onRing(at, view, place)
  }
}

/** `placement` for use in a server's handlers. */
export const placementOf = (env: Env<Ring>, view: RingView, key: string, place: number): Placement =>
  placement(env, view, env.peers('server'), key, place)

/** The possible stand-ins: all other members clockwise, except those that are leaving. */
export function standIns(view: RingView, place: number, owners: readonly ProcessId[], at: Versioned): ProcessId[] {
  const present = presentCircle(view)
  const rest = clockwise(present, place, present.servers.length, at)
  return rest.filter((id) => !owners.includes(id) && view[id]?.status === 'normal')
}

function onRing(at: PlacementInputs, view: RingView, place: number): Placement {
  const owners = copies(at, presentCircle(view), place)
  return { owners, coming: isChanging(view) ? copies(at, comingCircle(view), place) : null }
}

function copies(at: PlacementInputs, circle: Circle, place: number): readonly ProcessId[] {
  const { n, mistakes } = at.config
  if (mistakes.moduloPlacement) return byModulo(circle, hashAt(place, givenRing(at.config)?.size), n)
  if (mistakes.tokensNotServers) return nextTokens(circle, place, n)
  return at.config.copies ? bySite(at, circle, place) : clockwise(circle, place, n, at)
}

/** Sites are racks, by number because their names are only labels. */
export const siteRack = (site: number): string => `site ${site + 1}`

/** Walks clockwise, and takes each server whose site still lacks a copy (Cassandra, `NetworkTopologyStrategy`). */
function bySite(at: PlacementInputs, circle: Circle, place: number): ProcessId[] {
  const lacking = new Map(copiesOf(at.config).map((count, site) => [siteRack(site), count]))
  return clockwise(circle, place, circle.servers.length, at).filter((id) => {
    const rack = circle.servers.find(({ name }) => name === id)?.rack ?? siteRack(0)
    const count = lacking.get(rack) ?? 0
    lacking.set(rack, count - 1)
    return count > 0
  })
}

/** Deliberate bug: picks the server by position modulo the server count, with replicas on the next servers. */
function byModulo({ servers }: Circle, place: number, n: number): ProcessId[] {
  const count = servers.length
  return Array.from(
    { length: Math.min(n, count) },
    (_, i) => (servers[(place + i) % count] as { name: ProcessId }).name,
  )
}

/** Deliberate bug: takes the next n tokens, even if they belong to the same server. */
function nextTokens({ points, servers }: Circle, place: number, n: number): ProcessId[] {
  if (points.length === 0) return []
  const first = points.find(place)
  return Array.from(
    { length: Math.min(n, points.length) },
    (_, i) => (servers[points.owner[(first + i) % points.length] as number] as { name: ProcessId }).name,
  )
}

/** Range partitioning by the key's first character, one of 36 letters and digits. */
export function rangeOf(key: string, servers: number, splitAt: string): number {
  const rank = rankOf(key)
  const range =
    splitAt === ''
      ? Math.floor((rank * servers) / 36)
      : splitAt.split(' ').filter((letter) => rankOf(letter) <= rank).length
  return Math.min(servers - 1, range)
}

/** The place of a key's first character among the 36 digits and letters. */
export function rankOf(key: string): number {
  const letter = key.charCodeAt(0) | 0x20
  return letter >= 97 && letter <= 122 ? letter - 97 + 10 : Math.max(0, Math.min(9, key.charCodeAt(0) - 48))
}
