import {
  asks,
  chainOf,
  crashOf,
  percent,
  plural,
  repairs,
  type Situation,
  type SuggestionContext,
} from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import type { Operation } from '../../protocol/operations.ts'
import { positionOf } from '../../protocol/store/positions.ts'
import { homeOf } from '../../view-model/controls.ts'
import { isBusy, keyOnStage } from '../../view-model/focus.ts'
import { pictureOf } from '../../view-model/pictures.ts'
import { plainShares, shownShares } from '../../view-model/shares.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { aboutCopies, aboutFaults } from './copies.ts'
import { aboutMembership } from './membership.ts'
import { aboutAnswer, aboutOpenRequest, requestText } from './request.ts'
import { aboutShards } from './shards.ts'
import { clip, list, type Now, type Teller, verb } from './words.ts'

/** These need settings and faults of their own, so each opens a short story that ends in free play. */
const EXPERIMENTS = [
  { label: 'Make siblings, and merge them', scenario: 'ring/try-siblings' },
  { label: 'Hinted handoff', scenario: 'ring/try-hinted-handoff' },
  { label: 'How read repair works', scenario: 'ring/try-read-repair' },
].map((experiment) => ({ ...experiment, more: true as const }))

/** The first teller that has something to say gives the headline. */
export function situateStore(view: RingLabView, context: SuggestionContext): Situation {
  const key = keyOnStage(view, context.world, context.inputs['followed'] ?? null)
  const now: Now = { ...context, view, key, config: context.world.config as RingConfig }
  const isShards = pictureOf(view, context.inputs['picture']) === 'shards'
  const tellers = [
    aboutOutage,
    aboutOpenRequest,
    aboutReplay,
    aboutAnswer,
    aboutMembership,
    ...(isShards ? [aboutShards] : []),
    aboutCopies,
    aboutFaults,
  ]
  const told =
    tellers.reduce<Situation | null>((found, tell) => found ?? tell(now), null) ??
    (isShards ? aboutLoad(now) : aboutPlacement(now))
  return {
    causes:
      context.last === undefined ? [] : chainOf({ ...context, events: eventsAbout(now) }, requestText(context.request)),
    ...told,
    suggestions: [...told.suggestions, ...(isShards ? forShards(now) : forRing(now)), ...EXPERIMENTS],
  }
}

/** Repairs of other keys go on all the time, and none of them is a cause of a read's answer. */
function eventsAbout({ events, view, key, request, last }: Now): Now['events'] {
  const asked = last?.type === 'invoke' ? (request?.operation as Operation | undefined) : undefined
  const name = asked === undefined ? key?.key : asked.type === 'put' || asked.type === 'delete' ? asked.key : undefined
  const subjects = [...view.clients.map(({ id }) => id), view.change?.server]
  return events.filter(
    ({ tone, text, about }) =>
      tone === 'user' ||
      about.some((id) => subjects.includes(id)) ||
      (name !== undefined && text.split(/[,:]? /).includes(name)),
  )
}

const aboutOutage: Teller = ({ view, world }) =>
  view.servers.some(({ status }) => status === 'up')
    ? null
    : {
        state: 'stuck',
        text: 'No server is running, so nobody can read or write.',
        why: view.servers.some(({ keys }) => keys > 0)
          ? 'A server comes back with what is on its disk. A wiped disk has nothing.'
          : 'No disk holds a key, so the servers will come back empty.',
        suggestions: repairs(world),
      }

/** A setting that played the run again is told until the user acts. */
const aboutReplay: Teller = ({ view, config, inputs, actedAt, at, answers }) => {
  const since = Number(inputs['replayedAt'])
  if (!(actedAt < since && since <= at)) return null
  const wrong = answers.findLast((one) => one.at >= actedAt && (one.verdict === 'lost' || one.verdict === 'stale'))
  const told = (text: string, did: string, why: string): Situation => ({
    state: 'calm',
    text:
      wrong === undefined
        ? text
        : `${text} In this replay, ${wrong.verdict === 'lost' ? 'a write is lost' : 'a read is stale'}.`,
    tells: wrong,
    why,
    causes: [{ text: did }, { text: 'the run was played again from its start' }],
    suggestions: [],
  })
  if (inputs['replayed'] === 'versions')
    return told(
      view.lastWrite
        ? 'Of two concurrent writes, the later timestamp now wins.'
        : 'Writes that have not seen each other are now both kept, as siblings.',
      `You turned siblings ${view.lastWrite ? 'off' : 'on'}`,
      view.lastWrite
        ? 'A server keeps only the value with the latest timestamp, whatever its writer had read.'
        : 'A write replaces only the versions that its client has read. The others stay until a client merges them.',
    )
  if (inputs['replayed'] !== 'tokens' || view.coming === null) return null
  const [before = 0, after = 0] = [
    plainShares(view, config, inputs['plainShares']),
    shownShares(view.coming, view.servers.length, view.size),
  ].map((shares) => Math.round(100 * Math.max(...shares)))
  const change = after === before ? 'stays at' : `${after < before ? 'falls' : 'rises'} from ${before} % to`
  return told(
    config.tokens === 1
      ? `With one position each, the largest share is ${after} %.`
      : `With ${config.tokens} positions each, the largest share ${change} ${after} %.`,
    `You set ${plural(config.tokens, 'virtual node')}`,
    'Hashes fall at random, so one arc can be very long. The sum of many arcs is closer to the fair share, though chance can still make a few positions worse than one.',
  )
}

const calm = (text: string, why?: string): Situation => ({ state: 'calm', text, why, suggestions: [] })

function aboutLoad({ view: { servers, layout, keyCount }, world }: Now): Situation {
  if (layout === 'single') return calm('One server stores every key, and serves every request.')
  if (layout === 'replicas') return calm('The replicas share the reads, but each stores every write.')
  const loads = servers.map(({ reads, writes }) => reads + writes)
  const [total, most] = [loads.reduce((a, b) => a + b, 0), Math.max(...loads)]
  const rule =
    layout === 'ranges'
      ? 'A key’s first letter picks its server, and names do not spread evenly over the alphabet. Drag a boundary on the shelf to move keys, or use hashes.'
      : 'A hash picks each key’s server, so keys with the same first letter are scattered. On the shelf, a key has its server’s colour.\nWith few keys, chance leaves the shares a little uneven. And no hash can spread the requests for one hot key.'
  if (total === 0) return calm('Each server stores its own part of the keys.', rule)
  const { id, keys = 0 } = servers[loads.indexOf(most)] ?? {}
  const why = `${id} stores ${keys} of ${plural(keyCount, 'key')}. ${rule}`
  const isHot = most * servers.length > total * 1.5
  // In a rush, the numbers would change faster than anybody can read them.
  if (isBusy(world))
    return calm(isHot ? `${id} serves far more than its share: a hot shard.` : 'The work is shared.', why)
  const busiest = `${id} serves ${most} of ${plural(total, 'request')}`
  const shared = layout === 'ranges' ? 'The work is shared' : 'Hashes spread the work'
  return calm(isHot ? `${busiest}: a hot shard.` : `${shared}: at most, ${busiest}.`, why)
}

function aboutPlacement({ view, key }: Now): Situation {
  const { n, layout, servers, circle, stranded, keyCount } = view
  if (stranded > 0 && view.requests.length === 0)
    return calm(`${stranded} of ${plural(keyCount, 'key')} cannot be found: no owner has a copy.`)
  if (layout === 'replicas') return calm('The leader takes all writes, and any replica answers reads.')
  if (layout !== 'ring') return calm('Each key has one copy.')
  if (n > servers.length) return calm(`N = ${n} needs ${n} servers, and the ring has ${servers.length}.`)
  if (circle === null) return calm('A key’s server is its hash modulo the number of servers.')
  const next = n === 1 ? 'server' : `${n} servers`
  return key === null
    ? calm(`A key is stored on the next ${next} clockwise from its hash.`)
    : calm(whereText(key, view), `A key is stored on the next ${next} clockwise from its hash. ${largestText(view)}`)
}

const whereText = ({ key, place, owners }: KeyView, { size }: RingLabView): string =>
  `The key “${clip(key)}” hashes to ${positionOf(place, size)}. Clockwise from there, ${list(owners)} ${verb(owners, 'stores', 'store')} it.`

function largestText({ coming, servers, size }: RingLabView): string {
  const shares = coming === null ? [] : shownShares(coming, servers.length, size)
  const most = Math.max(0, ...shares)
  return `${servers[shares.indexOf(most)]?.id} comes first for ${percent(most)} of all hashes.`
}

function forShards({ view, world, done }: Now): Situation['suggestions'] {
  const [busiest] = view.servers.toSorted((a, b) => b.reads + b.writes - a.reads - a.writes)
  return [
    ...repairs(world).slice(0, 1),
    done.length === 0 && view.layout === 'ranges' && { control: 'layout=ring', label: 'Replay with hashes' },
    done.length === 0 && busiest !== undefined && crashOf(busiest.id),
    { control: 'rush' },
    { label: 'Ask who likes mocha', ...asks(view.clients[0]?.id ?? '', { type: 'find', value: 'mocha' }) },
    busiest?.status === 'up' && crashOf(busiest.id),
  ]
}

/** A tour: write, crash, cut, even out the shares, and add a server. What the user has done is left out. */
function forRing({ view, world, key, done, config }: Now): Situation['suggestions'] {
  const did = (type: string) => done.some((command) => command.type === type)
  const askedBy = new Set(view.clients.slice(0, 2).map(({ id }) => homeOf(world, id)))
  const up = key?.owners.filter((id) => view.servers.some((one) => one.id === id && one.status === 'up')) ?? []
  const victim = up.find((id) => !askedBy.has(id)) ?? up.at(-1)
  const write = { control: 'write', label: 'Write a new value' }
  return [
    { control: 'use-ring' },
    !did('invoke') && write,
    ...repairs(world).slice(0, 1),
    !did('crash') && victim !== undefined && crashOf(victim),
    !did('cut') && { control: 'cut-clients', label: 'Cut the ring in two' },
    config.tokens === 1 && view.n < view.servers.length && { control: 'tokens=64', label: 'Use 64 virtual nodes' },
    view.n === 1 && { control: 'n=3', label: 'Keep 3 copies' },
    !did('join') && { control: 'add-server' },
    view.lastWrite && { control: 'siblings' },
    write,
  ]
}
