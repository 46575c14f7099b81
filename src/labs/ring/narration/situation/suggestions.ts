import {
  asks,
  crashOf,
  hasSites,
  obstacle,
  type ProcessId,
  repairs,
  sidesOf,
  siteFaults,
  siteOf,
  who,
} from '../../../../kit/index.ts'
import { rankOf } from '../../protocol/placement.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import { homeOf } from '../../view-model/controls.ts'
import { draftOf } from '../../view-model/draft.ts'
import { busiestOf, newRanges } from '../../view-model/shards/load.ts'
import type { KeyView, Tally } from '../../view-model/view-types.ts'
import { isAtLiveSite, letAsk, type StoreContext, type Suggestions } from './words.ts'
import { configure, quotasOf, unmet, type Use } from '../../protocol/levels.ts'

/** These need settings and faults of their own, so each opens a short story that ends in free play. */
export const EXPERIMENTS = [
  { label: 'Make siblings, and merge them', scenario: 'ring/try-siblings' },
  { label: 'Hinted handoff', scenario: 'ring/try-hinted-handoff' },
  { label: 'How read repair works', scenario: 'ring/try-read-repair' },
].map((experiment) => ({ ...experiment, more: true as const }))

export const MANY_TOKENS = { control: 'tokens=64', label: 'Use 64 virtual nodes' }

export function forShards(now: StoreContext): Suggestions {
  const { view, world, done } = now
  const busiest = busiestOf(view).server
  return [
    ...repairs(world).slice(0, 1),
    done.length === 0 && view.layout === 'ranges' && { control: 'layout=ring', label: 'Replay with hashes' },
    evenRanges(now),
    done.length === 0 && busiest !== undefined && crashOf(busiest.id),
    { control: 'rush' },
    { label: 'Ask who likes mocha', ...asks(view.clients[0]?.id ?? '', { type: 'find', value: 'mocha' }) },
    busiest?.status === 'up' && crashOf(busiest.id),
  ]
}

/** Cools a hot range with boundaries that give each server about as many keys. */
function evenRanges({ view, config, at }: StoreContext) {
  const { keys, servers, layout } = view
  if (layout !== 'ranges' || !busiestOf(view).isHot) return null
  const ranks = keys.map(({ key }) => rankOf(key)).toSorted((a, b) => a - b)
  const starts = servers.map((_, i) => LETTERS[ranks[Math.floor((i * ranks.length) / servers.length)] ?? 0])
  const splitAt = starts.slice(1).join(' ')
  if (new Set(starts).size < starts.length || splitAt === config.splitAt) return null
  return { label: 'Even out the ranges', ...newRanges(splitAt, at) }
}

/** A tour. With one copy: add a server, crash one, and keep three copies. Then write, crash, cut, and even out the shares. */
export function forRing(now: StoreContext): Suggestions {
  const { view, world, key, done, config } = now
  // Each fault is worth another try with another number of copies.
  const since = done.slice(done.findLastIndex((one) => one.type === 'configure' && 'n' in one.config) + 1)
  const did = (type: string, among: typeof done = since) => among.some((command) => command.type === type)
  const add = !did('join', done) && { control: 'add-server', label: 'Add a server' }
  const askedBy = new Set(view.clients.slice(0, 2).map(({ id }) => homeOf(world, id)))
  const up = key?.owners.filter((id) => view.servers.some((one) => one.id === id && one.status === 'up')) ?? []
  const victim = up.find((id) => !askedBy.has(id)) ?? up.at(-1)
  const write = { control: 'write', label: 'Write a new value' }
  return [
    { control: 'use-ring' },
    view.n > 1 && !did('invoke', done) && write,
    ...repairs({ ...world, processes: world.processes.filter(({ id }) => !view.removed.includes(id)) }).slice(0, 1),
    ...siteFaults(now, victim ?? ''),
    view.n === 1 && add,
    !did('crash') && victim !== undefined && crashOf(victim),
    view.n === 1 && { control: 'n=3', label: 'Keep 3 copies' },
    !did('cut') && !hasSites(world) && { control: 'cut-clients', label: 'Cut the ring in two' },
    config.tokens === 1 && view.n < view.servers.length && MANY_TOKENS,
    add,
    !did('act', done) && view.servers.length > view.n && { control: `remove-server=${victim}` },
    view.lastWrite && !config.streamCopies && { control: 'siblings' },
    write,
  ]
}

/** A write by a client that has a quorum, and a read by one that has none. */
export function requestsAcross(now: StoreContext, { key, agreed }: KeyView, served: readonly ProcessId[]): Suggestions {
  const { view, world, inputs } = now
  const { newValue: value, badValue } = draftOf(view, world, inputs)
  const onStage = hasSites(world) ? view.clients.filter(({ id }) => isAtLiveSite(world, id)) : view.clients.slice(0, 2)
  const clients = onStage.map(({ id }) => ({ id, home: homeOf(world, id) ?? '' }))
  const isServed = ({ id, home }: (typeof clients)[number]) =>
    served.includes(home) && obstacle(world, id, home) === null
  const writer = clients.find(isServed)
  const reader = clients.find((one) => !isServed(one))
  return [
    !agreed && reader && letAsk(now, reader.id, { type: 'get', key }),
    writer && badValue === null && letAsk(now, writer.id, { type: 'put', key, value }),
    reader && letAsk(now, reader.id, { type: 'get', key }, `Let ${who(reader.id)} try to read`),
  ]
}

/** The tour of the market lowers R once in a cut, which leads to a stale read. */
export function waysToQuorum(
  now: StoreContext,
  { coordinator, owners, got }: Omit<Tally, 'need'>,
  key: KeyView | undefined,
  setting: 'r' | 'w',
): Suggestions {
  const { view, world, done, config } = now
  const side = sidesOf(world).find((ids) => ids.includes(coordinator))
  const ownersOnSide = owners.filter((id) => side?.includes(id))
  const lower = got > 0 && { control: `${setting}=${got}`, label: `Lower ${setting.toUpperCase()} to ${got}` }
  const hasSetR = done.some((one) => one.type === 'configure' && Object.keys(one.config).join() === 'r')
  return [
    config.streamCopies && setting === 'r' && key?.agreed === false && !hasSetR && lower,
    ...repairs(world, ownersOnSide).slice(0, 1),
    view.levels[setting] ? weakerLevel(now, coordinator, key, setting) : lower,
    !view.sloppy && view.layout === 'ring' && { control: 'sloppy', label: 'Use a sloppy quorum' },
  ]
}

/** The strongest level that the owners in this coordinator's reach are enough for. */
export function weakerLevel(
  { config, world, view }: StoreContext,
  coordinator: ProcessId,
  key: KeyView | undefined,
  use: Use,
) {
  const owners =
    key?.owners.filter((id) => !obstacle(world, coordinator, id) && !obstacle(world, id, coordinator)) ?? []
  const siteIn = (id: ProcessId) => siteOf(world, id)
  const level = ['QUORUM', ...(view.sites ? ['LOCAL_QUORUM'] : []), 'ONE'].find(
    (to) => !unmet(quotasOf(configure(config, { [use]: to }), use, siteIn(coordinator)), owners, siteIn),
  )
  return (
    level !== undefined &&
    level !== view.levels[use] && { control: `${use}=${level}`, label: `Set ${use.toUpperCase()} to ${level}` }
  )
}
