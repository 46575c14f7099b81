import { isSiteDown, type WorldView } from '../../../../kit/index.ts'
import { canLead, formerLeader, isLonely, lacks, reachedBy, votersIn, workingLeader } from '../../view-model/reach.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { tag } from '../stage/tags.ts'

/** How many committed entries a server has missed while it is down or cut off. */
export function lagOf(server: ServerView, view: RaftView, world: WorldView) {
  const peers = view.servers.filter(({ cluster }) => cluster === server.cluster)
  const committed = Math.max(0, ...peers.map(({ id }) => view.lastCommits[id] ?? 0))
  const missed = peers.find(({ id }) => view.lastCommits[id] === committed)?.recent.find((one) => lacks(server, one))
  const lag = committed - Math.min(server.lastIndex, (missed?.index ?? Infinity) - 1)
  const isAway = server.status === 'down' || isLonely(server, view, world)
  if (lag <= 0 || !isAway || !votersIn(view).includes(server.id)) return null
  return tag('state', [`log ${lag} behind`, `${lag} behind`, 'behind', 'lags', ''])
}

/** Why no server can lead, or why one still can while a site is down. */
export function shortfallOf(view: RaftView, world: WorldView): string[] | null {
  if (formerLeader(view, world) && workingLeader(view, world)) return ['Two clusters take writes', 'Two clusters']
  const works = view.servers.some((server) => canLead(server, view, world))
  if (works && !world.sites?.some((_, site) => isSiteDown(world, site))) return null
  const voters = votersIn(view)
  const up = view.servers.filter(({ id, status }) => status === 'up' && voters.includes(id))
  if (works && up.length === voters.length) return null
  const needed = Math.floor(voters.length / 2) + 1
  const isCut = !works && up.length >= needed
  const count = isCut ? Math.max(...up.map(({ id }) => reachedBy(id, up, world).length)) : up.length
  // In a joint configuration, the count of all voters does not tell the reason.
  if (works ? count < needed : count >= needed) return null
  const share = `${count} of ${voters.length}${voters.length < view.servers.length ? ' voters' : ''}`
  const need = `${needed} ${needed === 1 ? 'is' : 'are'} ${works ? 'enough' : 'needed'}`
  const has = isCut ? `The largest side has ${share}` : `${share} ${count === 1 ? 'is' : 'are'} up`
  return [`${has}, ${need}`, `${share}, ${need}`]
}
