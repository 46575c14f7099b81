import type { ProcessId, World } from '../../../kernel/types.ts'
import type { Window } from '../../../lab/definition/definition.ts'
import {
  beliefOf,
  countWrong,
  crowdBelief,
  type Doubts,
  doubtsOfCrowd,
  doubtsOfMatrix,
  holdsBeliefs,
  MAX_MATRIX,
  majorityBelief,
  NO_DOUBTS,
  rowOf,
} from './beliefs.ts'
import { viewFocus } from './focus-view.ts'
import { latestNews, rumoursOf } from './spread.ts'
import type { ServerState } from '../protocol/state.ts'
import { trafficOf } from './traffic.ts'
import type { Gossip } from '../types.ts'
import type { GossipView, ServerView } from './view-types.ts'

/** `window.focus` is the index of the selected server, if any. */
export function observe(world: World<Gossip>, window: Window): GossipView {
  const ids = world.ids('server')
  const focus = viewpointOf(world, ids[window['focus'] ?? -1])
  const small = ids.length <= MAX_MATRIX
  const matrix = small ? ids.map((id) => rowOf(world, id, ids)) : null
  const states = ids.map((id) => world.state(id))
  const rumours = rumoursOf(states)
  const doubts = small ? doubtsOfMatrix(ids, matrix as string[]) : doubtsOfCrowd(states)
  const latest = rumours[0]?.text
  const seen = { world, focus, matrix, doubts, latest, half: states.length / 2 }
  return {
    servers: ids.map((id, i) => viewServer(seen, id, i)),
    focus,
    focused: focus === null ? null : viewFocus(world, focus),
    matrix,
    rumours,
    news: small ? latestNews(world, ids) : null,
    origin: latest === undefined ? null : (ids.find((_, i) => states[i]?.rumours.get(latest)?.from === ids[i]) ?? null),
    wrong: matrix === null ? null : countWrong(world, ids, matrix),
    totals: totalsOf(states),
    traffic: trafficOf(world, states),
    settings: settingsOf(world),
  }
}

/** A server that is down or has left cannot be the viewpoint. */
const viewpointOf = (world: World<Gossip>, id: ProcessId | undefined): ProcessId | null =>
  id !== undefined && holdsBeliefs(world.state(id)) ? id : null

interface Seen {
  world: World<Gossip>
  focus: ProcessId | null
  matrix: readonly string[] | null
  doubts: ReadonlyMap<ProcessId, Doubts>
  latest: string | undefined
  half: number
}

function viewServer({ world, focus, matrix, doubts, latest, half }: Seen, id: ProcessId, index: number): ServerView {
  const state = world.state(id)
  const { suspects, dead } = doubts.get(id) ?? NO_DOUBTS
  const most = matrix === null ? crowdBelief(suspects, dead, half) : majorityBelief(matrix, index)
  const rumour = latest === undefined ? undefined : state?.rumours.get(latest)
  return {
    id,
    status: world.status(id),
    phase: state?.phase ?? 'down',
    incarnation: state?.incarnation ?? 0,
    believed: focus === null ? most : focus === id ? 'alive' : beliefOf(world, focus, id),
    knows: rumour !== undefined,
    heard: rumour === undefined || matrix === null ? null : { from: rumour.from, at: rumour.heardAt },
    suspectedBy: suspects,
    deadTo: dead,
    patience: focus === null && matrix !== null && suspects > 0 ? shortestPatience(world, id) : null,
    suspects: state?.suspicions.size ?? 0,
    score: state?.score ?? 0,
  }
}

function shortestPatience(world: World<Gossip>, about: ProcessId): ServerView['patience'] {
  let first: ServerView['patience'] = null
  for (const holder of world.ids('server')) {
    const suspicion = world.state(holder)?.suspicions.get(about)
    if (suspicion === undefined) continue
    const dueAt = world.timers(holder).find(({ timer }) => timer === `suspect ${about}`)?.dueAt
    if (dueAt !== undefined && (first === null || dueAt < first.dueAt))
      first = { dueAt, full: dueAt - suspicion.startedAt }
  }
  return first
}

function totalsOf(states: readonly (ServerState | null)[]): GossipView['totals'] {
  const totals = { suspicions: 0, deaths: 0, refutations: 0, probes: 0, failedProbes: 0 }
  for (const state of states) {
    if (state === null) continue
    totals.probes += state.probes
    for (const key of ['suspicions', 'deaths', 'refutations', 'failedProbes'] as const) totals[key] += state.tally[key]
  }
  return totals
}

function settingsOf({ config }: World<Gossip>): GossipView['settings'] {
  const { probeInterval, gossipInterval, gossipNodes, rumourMode: mode, rumourInterval } = config
  return { probeInterval, gossipInterval, gossipNodes, mode, rumourInterval }
}
