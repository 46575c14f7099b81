import type { WorldView } from '../../../lab/narration/world-view.ts'
import type { Caption } from '../../../ui/lab-view.ts'
import { plainText } from '../narration/labels.ts'
import type { RaftView, ServerView } from '../view-model/view-types.ts'
import { campaigns } from './describe.ts'

/** Where the cluster stands, and one thing to try. */
export function caption(view: RaftView, world: WorldView): Caption {
  const { servers } = view
  const isShattered =
    world.cuts.length > 0 && !servers.some((server) => server.status === 'up' && hasMajority(server, servers, world))
  if (isShattered) {
    const hint = 'Raft stops rather than let the sides disagree. Try this: heal the network.'
    return { text: 'No side has a majority, so nothing commits.', hint, tone: 'bad' }
  }
  return { text: standing(view, world), hint: hintOf(view, world) }
}

function standing({ servers, leader: leaderId }: RaftView, world: WorldView): string {
  const leader = servers.find(({ id }) => id === leaderId)
  const candidates = servers.filter((server) => campaigns(server) && server.term >= (leader?.term ?? 0))
  const [candidate] = candidates
  if (leader !== undefined && (candidate === undefined || hasMajority(leader, servers, world))) {
    return leading(leader, servers, world)
  }
  if (candidate === undefined) {
    const isAnyUp = servers.some(({ status }) => status === 'up')
    return isAnyUp ? 'Nobody leads. The first timer to run out starts an election.' : 'No server is running.'
  }
  if (!candidates.some((server) => hasMajority(server, servers, world))) {
    return `${candidate.id} asks for votes, but it cannot reach a majority.`
  }
  if (candidate.role === 'preCandidate') return `${candidate.id} asks whether it could win an election (a pre-vote).`
  return candidates.length === 1
    ? `${candidate.id} timed out and asks the others to elect it for term ${candidate.term}.`
    : `${candidates.length} candidates are asking for votes. Only one can win a term.`
}

function leading(leader: ServerView, servers: readonly ServerView[], world: WorldView): string {
  const { id, term, status } = leader
  if (status !== 'up') return `${id}, the leader, is ${status} and sends no heartbeats.`
  const open = leader.recent.findLast(({ committed, text }) => !committed && text !== 'no-op')
  const what = open === undefined ? 'anything' : plainText(open.text)
  if (!hasMajority(leader, servers, world)) return `${id} cannot reach a majority, so it cannot commit ${what}.`
  if (open !== undefined) return `${id} is copying ${what} to its followers.`
  return servers.length === 1
    ? `${id} leads term ${term} alone.`
    : `${id} leads. Its heartbeats tell the others that it is alive.`
}

/** Whether a majority of the voters are running and connected to this server both ways. */
export function hasMajority(
  { id, configuration }: ServerView,
  servers: readonly ServerView[],
  { cuts }: WorldView,
): boolean {
  const reaches = (other: string) =>
    servers.some((server) => server.id === other && server.status === 'up') &&
    !cuts.some(({ from, to }) => (from === id && to === other) || (from === other && to === id))
  const sets = [configuration?.voters ?? [], configuration?.outgoing ?? []]
  return sets.every((set) => set.length === 0 || set.filter(reaches).length > set.length / 2)
}

function hintOf({ servers, leader, lastIndex }: RaftView, { cuts }: WorldView): string {
  const old = servers.find(({ stale }) => stale)
  const down = servers.find(({ status }) => status === 'down')
  if (old !== undefined && cuts.length > 0) {
    const open = old.recent.findLast(({ committed, text }) => !committed && text !== 'no-op')
    const attempt = open
      ? `heal the network. What happens to ${plainText(open.text)}?`
      : `click ${old.id} and write there.`
    return `${old.id} is cut off and still thinks it leads. Try this: ${attempt}`
  }
  if (cuts.length === 0 && old !== undefined) return `${old.id} steps down as soon as it hears of the newer term.`
  const newest = servers.find(({ id }) => id === leader)?.lastTerm
  if (
    cuts.length === 0 &&
    down === undefined &&
    lastIndex > 1 &&
    newest !== undefined &&
    servers.some((one) => one.lastIndex > 0 && one.lastTerm < newest)
  )
    return 'The leader finds the last entry on which two logs agree, and replaces what follows.'
  if (leader === null && down === undefined)
    return 'Each server picks its timeout at random, so that one usually goes first.'
  if (cuts.length > 0) return 'Try this: click a server on each side of the cut and write there. Then heal the network.'
  if (down !== undefined)
    return leader === null || leader === down.id
      ? `No heartbeats come, and the timers run down. Try this: wait for a new leader, or restart ${down.id}.`
      : `Try this: write a value, then restart ${down.id} and watch its log.`
  if (lastIndex <= 1) return 'Try this: write a value. It turns solid once a majority has stored it.'
  return 'Try this: click the leader and crash it, or drag a line between servers to cut the network.'
}
