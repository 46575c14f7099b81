import {
  bySides,
  formatDuration,
  type Micros,
  MS,
  type ProcessId,
  sidesOf,
  type Status,
  who,
  type WorldView,
} from '../../../kit/index.ts'
import { type Face, hueColor, type Votes } from '../../../ui/index.ts'
import { operationText, ROLE_NAMES } from '../narration/labels.ts'
import type { Part } from '../view-model/membership-actions.ts'
import { isVoter } from '../protocol/membership/config-entry.ts'
import type { Role } from '../protocol/state.ts'
import { campaigns, homeOf } from '../view-model/reach.ts'
import { regularsOf } from '../view-model/requests.ts'
import type { EntryView, RaftView, ServerView } from '../view-model/view-types.ts'

/** A server in words, for its accessible name. */
export function describeServer(view: RaftView, _world: WorldView, id: ProcessId): string {
  const server = view.servers.find((s) => s.id === id)
  if (server === undefined) return describeClient(view, id)
  const condition = conditionOf(server)
  const joint = server.status === 'up' && standingOf(server) !== 'outside' ? ' of' : ','
  const votes = campaigns(server) ? `, ${tallyOf(server)} votes` : ''
  return `${who(id)}, ${condition}${joint} term ${server.term}${votes}`
}

export type Condition = Exclude<Status, 'up'> | Role | 'starting' | 'stale' | Exclude<Part, 'voter'>

/** A server's role or status. */
export function standingOf({ status, role, stale, configuration, id }: ServerView): Condition {
  if (status !== 'up' || role === null) return status === 'up' ? 'starting' : status
  if (role !== 'follower' || configuration === null || isVoter(configuration, id)) return stale ? 'stale' : role
  return configuration.learners.includes(id) ? 'learner' : 'outside'
}

const NAMES: Partial<Record<Condition, string>> = { ...ROLE_NAMES, stale: 'leader (stale)', outside: 'not a member' }

export const conditionOf = (server: ServerView): string => NAMES[standingOf(server)] ?? standingOf(server)

/** `2 of 5`: how many voters have voted for a candidate, for each set of voters. */
export function tallyOf({ configuration, votesGranted }: Pick<ServerView, 'configuration' | 'votesGranted'>): string {
  const sets = [configuration?.voters ?? [], configuration?.outgoing ?? []].filter((set) => set.length > 0)
  return sets.map((set) => `${set.filter((id) => votesGranted.includes(id)).length} of ${set.length}`).join(' and ')
}

function describeClient(view: RaftView, id: ProcessId): string {
  const client = view.clients.find((c) => c.id === id)
  if (client === undefined) return id
  return client.asking === null
    ? `${who(id)}, client, idle`
    : `${who(id)}, client, asks ${who(client.asking.server)} for ${operationText(client.asking.what)}`
}

/** The votes of a server that campaigns, or else null. */
export function votesOf(candidate: ServerView): Votes | null {
  if (!campaigns(candidate) || candidate.configuration === null) return null
  const voters = [...new Set([...candidate.configuration.voters, ...candidate.configuration.outgoing])]
  const count = (ids: readonly ProcessId[]) => voters.filter((id) => ids.includes(id)).length
  return { yes: count(candidate.votesGranted), no: count(candidate.votesRefused), of: voters.length }
}

/** A client's end of the bridge: Ada is on the left, Ben on the right, and any other on its side of a cut, or near its server. */
export function endOf(client: ProcessId, { servers, clients: [ada] }: RaftView, world: WorldView): 0 | 1 {
  const regulars = regularsOf(world).map(({ id }) => id)
  if (regulars.includes(client)) return regulars[0] === client ? 0 : 1
  if (world.cuts.length > 0) {
    const row = bySides(
      servers.map(({ id }) => id),
      world,
    )
    const side = sidesOf(world).find((ids) => ids.includes(homeOf(world, client)))
    const [isLeft, isRight] = [0, -1].map((end) => side?.includes(row.at(end) ?? ''))
    if (isLeft !== isRight) return isLeft ? 0 : 1
  }
  const offset = 2 * Number(client.slice(1)) - servers.length - 1
  // The middle one takes Ada's end while she has nothing to say.
  return offset < 0 || (offset === 0 && ada?.asking === null && ada.ended === null) ? 0 : 1
}

export const faceOf = (server: Pick<ServerView, 'role' | 'status'>, isWorried: boolean): Face =>
  server.role === 'leader' ? 'happy' : campaigns(server) ? 'calling' : isWorried ? 'worried' : 'calm'

/** A robot has the colour of its term. A leader is filled and crowned. */
export const leaderLook = ({ role, hue }: Pick<ServerView, 'role' | 'hue'>) => ({
  color: hueColor(hue),
  crowned: role === 'leader',
  filled: role === 'leader',
})

/** The id, name and data of an entry's mark, and what *Why?* explains about it. */
export const entryMark = (server: ProcessId, { index, term, text, committed }: EntryFacts) => ({
  id: `${server}:${index}`,
  label: `${who(server)}, entry ${index}: ${text}, term ${term}, ${committed ? '' : 'not '}committed`,
  data: { 'data-entry': `${server}:${index}`, 'data-term': term, 'data-committed': committed },
  why: { type: 'item', process: server, name: String(index) } as const,
})

type EntryFacts = Pick<EntryView, 'index' | 'term' | 'text' | 'committed'>

export const hasCommand = (kind: EntryView['kind']): boolean => kind !== 'noop' && kind !== 'given'

/** A duration in whole milliseconds. */
export const roundedTime = (time: Micros): string => formatDuration(Math.max(0, Math.round(time / MS)) * MS)

/** `x = 5, y = 2` */
export const valuesText = (values: ServerView['store']): string => values.map((pair) => pair.join(' = ')).join(', ')

/** A crashed server has no commit index, so its entries are drawn as it last knew them. */
export const looksCommitted = ({ committed, index }: EntryView, { id, status }: ServerView, view: RaftView): boolean =>
  committed || (status === 'down' && index <= (view.lastCommits[id] ?? 0))
