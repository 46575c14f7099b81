import { obstacle, plural, repairs, type Situation, who } from '../../../../kit/index.ts'
import { rankOf } from '../../protocol/placement.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import { isBusy } from '../../view-model/focus.ts'
import { busiestOf } from '../../view-model/shards/load.ts'
import { unreachableShards } from '../../view-model/sides.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { letAsk, list, type Now, type Teller, verb } from './words.ts'

/** The keys that a crash or a cut takes away. */
export const aboutShards: Teller = (now) => {
  const { view, world, last } = now
  const { servers, keys, keyCount, layout, clients } = view
  const [leader] = servers
  if (layout === 'replicas' && leader !== undefined && leader.status !== 'up')
    return {
      state: 'stuck',
      text: `The leader ${leader.id} is ${leader.status}, so nobody can write. The replicas can still answer reads.`,
      why: `Each replica has a copy of the keys, but only ${leader.id} takes writes, and nobody takes over.`,
      suggestions: repairs(world, [leader.id]),
    }
  const lost = unreachableShards(view, world)
  if (lost.length === 0) return null
  const still = servers.filter(({ id, status }) => lost.includes(id) && status !== 'up')
  const stopped = still.map(({ id }) => id)
  const cut = lost.filter((id) => !stopped.includes(id))
  const client = who(clients[0]?.id ?? '')
  const faults = [
    still.length > 0 &&
      `${list(stopped)} ${verb(still, 'is', 'are')} ${still.every(({ status }) => status === 'down') ? 'down' : 'not running'}`,
    cut.length > 0 && `${client} cannot reach ${list(cut)}`,
  ].filter(Boolean)
  const gone = keys.filter(({ owners }) => owners.every((id) => lost.includes(id)))
  const missed = (last?.type === 'crash' || last?.type === 'cut') && gone[0]
  const count = keys.length === keyCount && keyCount > 0 ? `${gone.length} of ${plural(keyCount, 'key')}` : 'their keys'
  const letters = lettersOf(view, lost)
  const others = servers.flatMap(({ id }) => (lost.includes(id) || layout === 'single' ? [] : id))
  return {
    state: 'stuck',
    text: `${faults.join(', and ')}. Unavailable${cut.length > 0 ? ` to ${client}` : ''}: ${count}${letters && ` (${letters})`}.${still.length === 0 ? beyondCut(now, cut) : ''}`,
    why: [
      `Each key is stored on only one server, so nobody else has the keys of ${list(lost)}.`,
      others.length > 0 &&
        `The keys of ${list(others)} stay available, unless a client asks for them through ${list(lost)}.`,
      cut.length > 0 && `A client beyond the cut could still use ${list(cut)}.`,
      'To stay available, a shard needs replicas.',
    ]
      .filter(Boolean)
      .join(' '),
    suggestions: [
      missed && letAsk(now, clients[0]?.id ?? '', { type: 'get', key: missed.key }),
      ...repairs(world, stopped),
    ],
  }
}

/** In a rush, the piles also show the failures of the clients on the other side. */
function beyondCut({ view: { clients, keys, keyCount }, world }: Now, cut: readonly string[]): string {
  const far = clients.find(({ id }) => cut.every((server) => obstacle(world, id, server) === null))
  if (far === undefined || !isBusy(world) || keys.length < keyCount) return ''
  const gone = keys.filter(({ owners }) => owners.every((id) => obstacle(world, far.id, id)))
  return ` The other side ${gone.length > 0 ? `misses ${plural(gone.length, 'key')}` : 'reaches all'}.`
}

const RULES = {
  single: 'No other server shares its work.',
  replicas:
    'A client reads from the server that it asks. After a timeout it moves on to the next and stays there, so clients can end up at the same one.',
  ranges:
    'A key’s first letter picks its server, and names do not spread evenly over the alphabet. Drag a boundary to move keys, or use hashes.',
  ring: 'A hash picks each key’s server, so keys with the same first letter are scattered.\nWith few keys, chance leaves the shares a little uneven. And no hash can spread the requests for one hot key.',
}

/** Above this multiple of an even share, a pile is plainly over the line. */
const UNEVEN = 1.25

/** How the servers have shared the latest requests. */
export function aboutLoad(now: Now): Situation {
  const { view, world } = now
  const { layout, keyCount } = view
  const { server, most, total, isHot } = busiestOf(view)
  // In a rush, numbers would change faster than anybody can read them.
  const isRoutine = isBusy(world)
  const why = `${server?.id} stores ${server?.keys} of ${plural(keyCount, 'key')}. ${RULES[layout]}`
  const calm = (text: string): Situation => ({ state: 'calm', text, why, isRoutine, suggestions: [] })
  if (layout === 'single') return calm('One server stores every key, and serves every request.')
  if (layout === 'replicas') {
    const text = isHot
      ? `The reads are uneven: ${server?.id} serves far more than its share.`
      : 'Any server can answer a read, but each must store every write.'
    return isRoutine ? withStaleReads(calm(text), now) : calm(text)
  }
  if (most === 0) return calm('Each server stores its own part of the keys.')
  if (isRoutine)
    return calm(
      isHot
        ? `${server?.id} has ${server?.keys} of ${plural(keyCount, 'key')}, and far more than its share of the requests: a hot shard.`
        : `No shard is hot${layout === 'ring' ? ': hashes spread the work' : ''}.`,
    )
  const hasServedAll = view.recent.every(({ missed }) => missed !== server?.id)
  const busiest = `${server?.id} ${hasServedAll ? 'serves' : 'has the keys for'} ${most} of ${plural(total, 'request')}`
  if (layout === 'ring' && !isHot && most > (UNEVEN * total) / view.servers.length)
    return calm(`Even with hashes, the work is uneven: ${busiest}.`)
  const shared = layout === 'ranges' ? 'No shard is hot' : 'Hashes spread the work'
  return calm(isHot ? `${busiest}: a hot shard.` : `${shared}: at most, ${busiest}.`)
}

/** The clients and values of a rush are not drawn, so the headline names none. */
function withStaleReads(told: Situation, { answers, actedAt }: Now): Situation {
  const tells = answers.findLast(({ at, promise }) => at >= actedAt && promise !== 'kept')
  if (tells?.verdict !== 'stale' || tells.promise === 'broken') return told
  const why = `A replica gets each write later than the leader, and answers with the old value until then.\n${told.why}`
  return { ...told, text: `${told.text} A replica has returned an old value.`, why, tells }
}

/** Cools a hot range with boundaries that give each server about as many keys. */
export function evenRanges({ view, config }: Now): Situation['suggestions'][number] {
  const { keys, servers, layout } = view
  if (layout !== 'ranges' || !busiestOf(view).isHot) return null
  const ranks = keys.map(({ key }) => rankOf(key)).toSorted((a, b) => a - b)
  const starts = servers.map((_, i) => LETTERS[ranks[Math.floor((i * ranks.length) / servers.length)] ?? 0])
  const splitAt = starts.slice(1).join(' ')
  if (new Set(starts).size < starts.length || splitAt === config.splitAt) return null
  return { label: 'Even out the ranges', begin: { config: { splitAt }, replay: true } }
}

/** The ranges of these servers, as `A–F and N–Z`. */
function lettersOf({ ranges, servers }: RingLabView, ids: readonly string[]): string {
  const marked = Array.from(LETTERS, (letter, i) => (ids.includes(servers[ranges?.[i] ?? -1]?.id ?? '') ? letter : ' '))
  const spans =
    marked
      .join('')
      .toUpperCase()
      .match(/[A-Z]+/g) ?? []
  return spans.length > 2 ? '' : spans.map((span) => span.replace(/^(.).*(.)$/, '$1–$2')).join(' and ')
}
