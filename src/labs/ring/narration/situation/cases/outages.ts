import {
  cutOffServers,
  hasSites,
  idsOf,
  namesBySite,
  plural,
  repairs,
  siteNews,
  who,
} from '../../../../../kit/index.ts'
import { quorumOn } from '../../../view-model/sides.ts'
import { copyOf, isLost } from '../../../view-model/standing.ts'
import { headlineCase, type StoreFacts } from '../store-facts.ts'
import { requestsAcross } from '../suggestions.ts'
import { calm, clip, keysText, letAsk, list, ONE_COPY, stoppedText, stuck, verb, warning } from '../words.ts'

type Outage = NonNullable<StoreFacts['outage']>

export const NO_SERVER = headlineCase('no-server', {
  claim: 'certain',
  when: ({ view }) => view.servers.every(({ status }) => status === 'down' || status === 'paused'),
  say: () => stuck('No server is running, so nobody can read or write.', 'A server comes back with only its disk.'),
})

/** A cut and a crash each put keys out of reach. */
export function faultText({ stopped, context }: StoreFacts, { isCut, sides }: Outage): string {
  if (!isCut) return stoppedText(stopped, context.world)
  const news = siteNews(context)
  if (stopped.length === 0 && sides.length === 2 && news?.away.length === cutOffServers(context.world).length)
    return news.clause
  if (stopped.length === 0) return `The network is cut into ${sides.length} sides`
  return `The network is cut, and ${stopped[1] ? `${stopped.length} servers stopped` : stoppedText(stopped, context.world)}`
}

export const OUTAGE_CASES = [
  headlineCase('only-copy-out-of-reach', {
    claim: true,
    when: ({ outage, view }) =>
      view.n === 1 && !view.sloppy && outage?.outOfReach[0] && (outage.client || !outage.isCut) && outage,
    say(facts, outage) {
      const { client, outOfReach, isCut, key } = outage
      const missed = outOfReach.find((one) => one.key === key.key) ?? outOfReach[0] ?? key
      const read = facts.isNewFault && client && letAsk(facts.context, client, { type: 'get', key: missed.key })
      const what = outOfReach.every((one) => copyOf(one, one.owners[0] ?? '')) ? 'copy' : 'owner'
      const subject = client && isCut ? `${who(client)} cannot` : 'Nobody can'
      const text = `${faultText(facts, outage)}. ${subject} reach the only ${what} of ${keysText(outOfReach)}.`
      return stuck(text, ONE_COPY, { suggestions: [read || null, ...repairs(facts.context.world, missed.owners)] })
    },
  }),
  headlineCase('owners-in-reach', {
    claim: true,
    when({ outage, isRetimed, stopped, view }) {
      const copies = outage?.key.copies ?? []
      const isGone =
        copies.length > 0 &&
        copies.every(({ server }) => view.removed.includes(server) || stopped.some(({ id }) => id === server))
      return !view.sites && (outage?.able.length === 0 || !(isRetimed || isGone)) && outage
    },
    say(facts, outage) {
      const { view, context } = facts
      const { key, able, isCut } = outage
      const text = isCut ? sidesText(facts, outage) : ownersText(facts, outage)
      const why = `${list(key.owners)} ${verb(key.owners, 'owns', 'own')} ${key.key}. A write needs ${view.needs.w} and a read ${view.needs.r} of them${view.sloppy ? ', or other servers that stand in' : ''}.`
      const served = able.flatMap(({ servers }) => servers)
      const requests = requestsAcross(context, key, served)
      if (able.length > 0) return calm(text, why, { suggestions: requests })
      return stuck(text, why, { suggestions: [...repairs(context.world, key.owners), ...requests] })
    },
  }),
  headlineCase('only-holder-down', {
    when({ outage, stopped: [server, other], faults, view }) {
      const keys = view.keys.filter(({ copies }) => copies.every((copy) => copy.server === server?.id))
      return outage && !other && faults.length === 1 && keys.length > 0 && view.keyCount === view.keys.length && keys
    },
    say: ({ stopped, context }, keys) =>
      warning(
        `${stoppedText(stopped, context.world)}, with the only copy of ${keysText(keys)}.`,
        'A new copy can only be made from another one.',
        { suggestions: repairs(context.world) },
      ),
  }),
]

function ownersText({ stopped, view, context }: StoreFacts, { key, sides: [side], able }: Outage): string {
  const { needs, keys, keyCount } = view
  const fault = stoppedText(stopped, context.world)
  const name = clip(key.key)
  const up = side?.copies ?? 0
  if (able.length === 0) {
    const use = side?.canRead ? ' for a write' : side?.canWrite ? ' for a read' : ''
    return `${fault}. ${up === 0 ? `No owner of ${name} is` : `Too few owners of ${name} are`} up${use}.`
  }
  const lacking = keys
    .filter((one) => !isLost(one, view))
    .map((one) => quorumOn(side?.servers ?? [], one, view))
    .filter(({ canRead, canWrite }) => !canRead || !canWrite)
  // After a request, the ring draws only that request's key.
  const drawsAllKeys = view.activity.about !== 'request' && keys.length === keyCount
  if (lacking.length > 0 && drawsAllKeys)
    return `${fault}. ${name} has enough owners up, but ${plural(lacking.length, 'other key does', 'other keys do')} not.`
  const names = namesBySite(context.world, idsOf(stopped))
  if (up === key.owners.length) return `${fault}, but ${verb(names, 'does', 'do')} not own ${name}.`
  const so =
    up < Math.max(needs.r, needs.w) ? 'and other servers stand in for the rest' : 'so it can be read and written'
  return `${fault}. ${up} of ${plural(key.owners.length, 'owner')} of ${name} ${up === 1 ? 'is' : 'are'} up, ${so}.`
}

/** With a low R or W, a side can do just one of reading and writing. */
function sidesText(facts: StoreFacts, outage: Outage): string {
  const { sides, able, key } = outage
  const fault = faultText(facts, outage)
  const name = clip(key.key)
  if (able.length === 0) return `No side has enough owners of ${name} to both read and write.`
  const readers = sides.filter((one) => one.canRead).length
  const writers = sides.filter((one) => one.canWrite).length
  const count = (some: number) =>
    `${sides.length === 2 ? 'Both' : some}${facts.stopped[0] || hasSites(facts.context.world) ? ' sides' : ''}`
  if (able.length > 1) return `${fault}. ${count(writers)} can write ${name}, and may disagree.`
  const { world } = facts.context
  const first = facts.members.find(({ id, status }) => able[0]?.servers.includes(id) && status === 'up')?.id
  const side = `${hasSites(world) && !facts.stopped[0] ? namesBySite(world, able[0]?.servers ?? [])[0] : who(first)}’s side`
  if (readers === writers) return `${fault}. Only ${side} can read and write ${name}.`
  const [shared, sole] = readers > writers ? ['read', 'write'] : ['write', 'read']
  return `${fault}. ${count(Math.max(readers, writers))} can ${shared} ${name}; only ${side} can ${sole} it.`
}
