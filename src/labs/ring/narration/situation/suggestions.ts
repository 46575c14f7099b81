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
  type Suggestions,
  who,
} from '../../../../kit/index.ts'
import { hasLevel, type Use } from '../../protocol/config.ts'
import { homeOf } from '../../view-model/controls.ts'
import { draftOf } from '../../view-model/draft.ts'
import { busiestOf } from '../../view-model/shards/load.ts'
import type { KeyView, Tally } from '../../view-model/view-types.ts'
import { askAgainWith, isAtLiveSite, letAnyoneAsk, letAsk, type StoreContext } from './words.ts'
import { configure, quotasOf, unmet } from '../../protocol/levels.ts'

export function forShards({ view, world, done }: StoreContext): Suggestions {
  const busiest = busiestOf(view).server
  return [
    ...repairs(world).slice(0, 1),
    done.length === 0 && busiest !== undefined && crashOf(busiest.id),
    { control: 'rush' },
    { label: 'Ask who likes mocha', ...asks(view.clients[0]?.id ?? '', { type: 'find', value: 'mocha' }) },
    busiest?.status === 'up' && crashOf(busiest.id),
  ]
}

/** A tour. With one copy, add a server first, and with more, write first. Then crash, cut, and add or remove a server. */
export function forRing(now: StoreContext): Suggestions {
  const { view, world, key, done } = now
  // Each fault is worth another try with another number of copies.
  const since = done.slice(done.findLastIndex((one) => one.type === 'configure' && 'n' in one.config) + 1)
  const did = (type: string, among: typeof done = since) => among.some((command) => command.type === type)
  const add = !did('join', done) && { control: 'add-server', label: 'Add a server' }
  const askedBy = new Set(view.clients.slice(0, 2).map(({ id }) => homeOf(world, id)))
  const up = key?.owners.filter((id) => view.servers.some((one) => one.id === id && one.status === 'up')) ?? []
  const victim = up.find((id) => !askedBy.has(id)) ?? up.at(-1)
  const draft = draftOf(view, world, now.inputs)
  const write =
    (draft.badKey ?? draft.badValue) === null &&
    letAnyoneAsk(now, { type: 'put', key: draft.key, value: draft.value }, 'Write a new value')
  return [
    view.n > 1 && !did('invoke', done) && write,
    ...repairs({ ...world, processes: world.processes.filter(({ id }) => !view.removed.includes(id)) }).slice(0, 1),
    ...siteFaults(now, victim ?? ''),
    view.n === 1 && add,
    !did('crash') && victim !== undefined && crashOf(victim),
    !did('cut') && !hasSites(world) && { control: 'cut-clients', label: 'Cut the ring in two' },
    add,
    !did('act', done) && view.servers.length > view.n && { control: `remove-server=${victim}` },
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

const SLOPPY = { sloppyQuorum: true, hints: 'next' }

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
  const lower = got > 0 && askAgainWith(now, { [setting]: got }, `${setting.toUpperCase()} = ${got}`)
  const hasSetR = done.some((one) => one.type === 'configure' && Object.keys(one.config).join() === 'r')
  return [
    config.streamCopies && setting === 'r' && key?.agreed === false && !hasSetR && lower,
    ...repairs(world, ownersOnSide).slice(0, 1),
    view.levels[setting] ? weakerLevel(now, coordinator, key, setting) : lower,
    !view.sloppy && view.layout === 'ring' && !hasLevel(config) && askAgainWith(now, SLOPPY, 'a sloppy quorum'),
  ]
}

/** The strongest level that the owners in this coordinator's reach are enough for. */
export function weakerLevel(now: StoreContext, coordinator: ProcessId, key: KeyView | undefined, use: Use) {
  const { config, world, view } = now
  const owners =
    key?.owners.filter((id) => !obstacle(world, coordinator, id) && !obstacle(world, id, coordinator)) ?? []
  const siteIn = (id: ProcessId) => siteOf(world, id)
  const level = ['QUORUM', ...(view.sites ? ['LOCAL_QUORUM'] : []), 'ONE'].find(
    (to) => !unmet(quotasOf(configure(config, { [use]: to }), use, siteIn(coordinator)), owners, siteIn),
  )
  return (
    level !== undefined &&
    level !== view.levels[use] &&
    askAgainWith(now, { [use]: level }, `${use.toUpperCase()} = ${level}`)
  )
}
