import { plural, repairs, who } from '../../../../kit/index.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import { unreachableShards } from '../../view-model/sides.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { list, type Teller, verb } from './words.ts'

/** The keys that a crash or a cut takes away. */
export const aboutShards: Teller = ({ view, world }) => {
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
  const gone = keys.filter(({ owners }) => owners.every((id) => lost.includes(id))).length
  const count = keys.length === keyCount && keyCount > 0 ? `${gone} of ${plural(keyCount, 'key')}` : 'their keys'
  const letters = lettersOf(view, lost)
  const others = servers.flatMap(({ id }) => (lost.includes(id) || layout === 'single' ? [] : id))
  return {
    state: 'stuck',
    text: `${faults.join(', and ')}. Unavailable: ${count}${letters && ` (${letters})`}.`,
    why: [
      `Each key is stored on only one server, so nobody else has the keys of ${list(lost)}. They are safe on disk.`,
      others.length > 0 && `The keys of ${list(others)} are not affected.`,
      cut.length > 0 && `A client beyond the cut could still use ${list(cut)}.`,
      'To stay available, a shard needs replicas.',
    ]
      .filter(Boolean)
      .join(' '),
    suggestions: repairs(world, stopped),
  }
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
