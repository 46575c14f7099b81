import { plural, who } from '../../../../../kit/index.ts'
import { LETTERS } from '../../../view-model/circle-view.ts'
import type { RingLabView } from '../../../view-model/view-types.ts'
import { headlineCase } from '../store-facts.ts'
import { calm, letAsk, list, stoppedText, stuck } from '../words.ts'

/** Above this multiple of an even share, a pile is plainly over the line. */
const UNEVEN = 1.25

const LAYOUTS = {
  single: 'One server stores every key, and serves every request.',
  replicas: 'Any server can answer a read, but each must store every write.',
  ranges: 'Each server stores its own part of the keys.',
  ring: 'Each server stores its own part of the keys.',
}
const BY_LETTER = 'A key’s first letter picks its server, and names do not spread evenly over the alphabet.'
const BY_HASH = 'A hash picks each key’s server. That scatters the keys, but not the requests for one hot key.'

/** The ranges of these servers, as ` (A–F and N–Z)`. */
function lettersOf({ ranges, servers }: RingLabView, ids: readonly string[]): string {
  const marked = Array.from(LETTERS, (letter, i) => (ids.includes(servers[ranges?.[i] ?? -1]?.id ?? '') ? letter : ' '))
  const runs = marked.join('').match(/[a-z]+/g) ?? []
  const spans = runs.map((run) => run.replace(/^(.).*(.)$/, '$1–$2').toUpperCase())
  return spans.length === 0 || spans.length > 2 ? '' : ` (${spans.join(' and ')})`
}

export const SHARD_OUTAGE_CASES = [
  headlineCase('shards-no-leader', {
    claim: 'certain',
    when: ({ shards, view, stopped }) =>
      shards && view.layout === 'replicas' && stopped.find(({ id }) => id === view.servers[0]?.id),
    say({ stopped, view }, { id, status }) {
      const others = stopped.filter((one) => one.id !== id)
      const hasCopies = view.servers.length > 1 && view.servers.slice(1).every(({ keys }) => keys > 0)
      const rest = others[0] ? ` ${stoppedText(others)}.` : hasCopies ? ' The replicas still have their copies.' : ''
      const text = `The leader ${who(id)} is ${status}, so nobody can write.${rest}`
      return stuck(text, `Only ${who(id)} takes writes, and nobody takes over.`, { about: [id] })
    },
  }),
  headlineCase('shards-unavailable', {
    claim: true,
    when: ({ shards }) => shards?.lost[0] && shards.lost,
    say({ view, context, stopped, isNewFault }, lost) {
      const { keys, keyCount, clients } = view
      const client = clients[0]?.id ?? ''
      const { status = 'up' } = context.world.processes.find(({ id }) => id === client) ?? {}
      if (status !== 'up') {
        const why = 'The servers keep their keys while a client is away.'
        return stuck(`${who(client)} is ${status}, and can ask no server.`, why, { about: [client] })
      }
      const still = stopped.filter(({ id }) => lost.includes(id))
      const about = still.map(({ id }) => id)
      const cut = lost.filter((id) => !about.includes(id))
      const gone = keys.filter(({ owners }) => owners.every((id) => lost.includes(id)))
      const faults = [still[0] && stoppedText(still), cut[0] && `${who(client)} cannot reach ${list(cut)}`]
      const count =
        keys.length === keyCount && keyCount > 0 ? `${gone.length} of ${plural(keyCount, 'key')}` : 'their keys'
      const text = `${faults.filter(Boolean).join(', and ')}. Unavailable${cut[0] ? ` to ${who(client)}` : ''}: ${count}${lettersOf(view, lost)}.`
      const why = 'Each key is stored on only one server. To stay available, a shard needs replicas.'
      const read = isNewFault && gone[0] && letAsk(context, client, { type: 'get', key: gone[0].key })
      return stuck(text, why, { suggestions: [read], about })
    },
  }),
]

/** In a rush, names and numbers would change faster than anybody can read them. */
export const LOAD_CASES = [
  headlineCase('shards-load', {
    claim: true,
    when: ({ shards, view }) => view.layout !== 'single' && view.layout !== 'replicas' && shards?.most && shards,
    say({ view: { layout, keyCount, recent }, isRush }, { server, most, even, total, isHot }) {
      const told = (text: string) => calm(text, layout === 'ring' ? BY_HASH : BY_LETTER, { isRoutine: isRush })
      const keys = `${who(server?.id)} has ${server?.keys} of ${plural(keyCount, 'key')}`
      if (isRush)
        return told(isHot ? `${keys}, and far more than its share of the requests: a hot shard.` : 'No shard is hot.')
      const does = recent.some(({ missed }) => missed === server?.id) ? 'has the keys for' : 'serves'
      const share = `${who(server?.id)} ${does} ${most} of ${plural(total, 'request')}`
      if (isHot) return told(`${share}: a hot shard.`)
      if (most > UNEVEN * even)
        return told(`${layout === 'ring' ? 'Even with hashes, the' : 'The'} work is uneven: ${share}.`)
      return told(`${layout === 'ring' ? 'Hashes spread the work' : 'No shard is hot'}: at most, ${share}.`)
    },
  }),
  headlineCase('shards-layout', {
    claim: true,
    when: ({ shards }) => shards,
    say: ({ view: { layout }, isRush }) => calm(LAYOUTS[layout], null, { isRoutine: isRush }),
  }),
]
