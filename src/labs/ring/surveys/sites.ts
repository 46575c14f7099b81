import { formatDuration, type SiteSurvey, type World } from '../../../kit/index.ts'
import { levelRule } from '../narration/level-words.ts'
import { isSloppy, type Use } from '../protocol/config.ts'
import { keyPlace, placement } from '../protocol/placement.ts'
import { commonView } from '../view-model/cluster.ts'
import type { Ring } from '../types.ts'
import { confirmAlone, failingShare, type Range, rangesOf, servedAt } from './ranges.ts'
import { systems } from './systems.ts'

/** One for each seed of the table, so that each cell tries them all. */
const KEYS = [
  ...'apples aubergine broccoli banana orange mango pepper corn lime tomato'.split(' '),
  ...'carrot cherry grapes kiwi lemon melon onion peach pear plum'.split(' '),
]

/** The search for a key of each set of owners ends here. A range that so many keys miss holds next to no data. */
const MOST_KEYS = 100_000

let placed = { ring: '', sets: new Map<string, Omit<Range, 'share'> & { key: string }>() }

const setOf = (owners: readonly string[]): string => owners.toSorted().join()

/** The first key of each set of owners. All rows of a table ask about the same ring. */
function ownerSets(world: World<Ring>) {
  const view = commonView(world)
  const ring = JSON.stringify([view, world.config, world.labVersion])
  if (placed.ring !== ring) {
    placed = { ring, sets: new Map() }
    const count = new Set(rangesOf(world).map(({ owners }) => setOf(owners))).size
    for (let i = 0; i < MOST_KEYS && placed.sets.size < count; i++) {
      const key = KEYS[i] ?? `crate${i + 1 - KEYS.length}`
      const place = keyPlace(world.config, key)
      const where = placement(world, view, world.ids('server'), key, place)
      if (!placed.sets.has(setOf(where.owners))) placed.sets.set(setOf(where.owners), { key, place, ...where })
    }
  }
  return [...placed.sets.values()]
}

/** A key that has enough owners in reach, or one that has too few, if none of the usual keys is like that. */
function rareKey(world: World<Ring>, site: number, use: Use, isServed: boolean): string | undefined {
  const serves = servedAt(world, site, use)
  const found = ownerSets(world).find((one) => serves(one) === isServed)
  return found && !KEYS.includes(found.key) ? found.key : undefined
}

/** The first two seeds try the rare keys, so that a cell says “all” or “none” only if that holds for every key. */
const keyOf = (site: number, seed: number, world: World<Ring>, use: Use): string =>
  (seed <= 2 && rareKey(world, site, use, seed === 2)) || (KEYS[(seed + site) % KEYS.length] as string)

export const siteSurvey: SiteSurvey<Ring> = {
  write: (site, value, seed, world) => ({ type: 'put', key: keyOf(site, seed, world, 'w'), value: `${value}kg` }),
  reads: {
    // The same key as the write, unless a rare one fails.
    operation: (site, seed, world) => ({ type: 'get', key: keyOf(site, seed, world, 'r') }),
    isAnswered: ({ type }) => type === 'read',
  },
  isSaved: ({ type }) => type === 'written',
  failingKeys: (world, site, request) => failingShare(world, site, request === 'write' ? 'w' : 'r'),
  confirmAlone,
  systems,
  timeouts: ({ replicaTimeout, clientTimeout }) => ({ beat: replicaTimeout, giveUp: clientTimeout }),
  why: ({ config }) => [
    config.writeLevel
      ? `At ${config.writeLevel}, a write waits for ${levelRule(config, 'w')}. A server at the client’s site coordinates it.`
      : `A write is saved when W = ${config.w} of its key’s N = ${config.n} owners have it${isSloppy(config) ? ', or servers that stand in for them' : ''}. A server that does not own the key passes the write to the nearest owner, and after ${formatDuration(config.replicaTimeout)} of silence to the next.`,
    `A coordinator gives up a write after ${formatDuration(config.requestTimeout)}, and a client after ${formatDuration(config.clientTimeout)}; only then does it leave a dead server, which a real driver may notice sooner. Owners differ from key to key, so the runs take turns with ${KEYS.length} keys. A share of keys is not counted from those: it adds up the ranges of the ring that have too few owners in reach. A saved write may be lost if all servers that confirmed it fail for good before another has it. A row warns of that if its servers alone can confirm a write of some key.`,
    'A server here syncs its disk before each confirmation, so a power cut loses no saved write. That is not Cassandra’s default: it confirms at once, and syncs every 10 s.',
  ],
}
