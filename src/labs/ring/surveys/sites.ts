import { formatDuration, type SiteSurvey, siteOf, type World } from '../../../kit/index.ts'
import { levelRule } from '../narration/level-words.ts'
import { isSloppy } from '../protocol/config.ts'
import { quotasOf, unmet } from '../protocol/levels.ts'
import { keyPlace, placement } from '../protocol/placement.ts'
import { commonView } from '../view-model/cluster.ts'
import type { Ring } from '../types.ts'
import { systems } from './systems.ts'

/** One for each seed of the table, so that each cell tries them all. */
const KEYS = [
  ...'apples aubergine broccoli banana orange mango pepper corn lime tomato'.split(' '),
  ...'carrot cherry grapes kiwi lemon melon onion peach pear plum'.split(' '),
]

const MORE_KEYS = Array.from({ length: 300 }, (_, i) => `crate${i + 1}`)

/** A key with too few owners in reach, if the usual keys would all miss that. */
function rareKey(world: World<Ring>, site: number): string | undefined {
  const [{ config }, view, servers] = [world, commonView(world), world.ids('server')]
  const near = servers.filter((id) => world.status(id) === 'up' && !world.isCut(`c${site + 1}`, id))
  if (near.length === servers.length) return undefined
  const quotas = quotasOf(config, 'w', site)
  function isShort(key: string) {
    const { owners } = placement(world, view, servers, key, keyPlace(config, key))
    return unmet(
      quotas,
      owners.filter((id) => near.includes(id)),
      (id) => siteOf(world, id),
    )
  }
  return KEYS.some(isShort) ? undefined : MORE_KEYS.find(isShort)
}

export const siteSurvey: SiteSurvey<Ring> = {
  write: (site, value, seed, world) => ({
    type: 'put',
    key: (seed === 1 && rareKey(world, site)) || (KEYS[(seed + site) % KEYS.length] as string),
    value: `${value}kg`,
  }),
  isSaved: ({ type }) => type === 'written',
  holders: (outcome) => (outcome.type === 'written' ? outcome.acks : []),
  systems,
  timeouts: ({ replicaTimeout, clientTimeout }) => ({ beat: replicaTimeout, giveUp: clientTimeout }),
  why: ({ config }) => [
    config.writeLevel
      ? `At ${config.writeLevel}, a write waits for ${levelRule(config, 'w')}. A server at the client’s site coordinates it.`
      : `A write is saved when W = ${config.w} of its key’s N = ${config.n} owners have it${isSloppy(config) ? ', or servers that stand in for them' : ''}. A server that does not own the key passes the write to the nearest owner, and after ${formatDuration(config.replicaTimeout)} of silence to the next.`,
    `A coordinator gives up after ${formatDuration(config.requestTimeout)}, and a client after ${formatDuration(config.clientTimeout)}; only then does it leave a dead server, which a real driver may notice sooner. Owners differ from key to key, so the runs take turns with ${KEYS.length} keys. A saved write may be lost if all servers that confirmed it fail for good before another has it.`,
  ],
}
