import {
  asks,
  briefObstacle,
  formatDuration,
  type Headline,
  headlines,
  idsOf,
  listOf,
  obstacle,
  type ProcessId,
  repairs,
  SECOND,
  type Suggestion,
  type SuggestionContext,
  timerOf,
  verb,
  who,
  whoAll,
} from '../../../../kit/index.ts'
import type { ZooConfig } from '../../protocol/config.ts'
import { draftOf } from '../../view-model/controls.ts'
import type { ClientView, ServerView, ZooView } from '../../view-model/view-types.ts'
import { FACT } from '../facts.ts'
import { stalled } from './stalled.ts'

export const names = (servers: readonly { id: ProcessId }[]): string => listOf(whoAll(idsOf(servers)), { max: 3 })

/** `n1 waits`, `n1 and n2 wait`. */
export const they = (some: readonly { id: ProcessId }[], one: string, many: string): string =>
  verb(idsOf(some), one, many, { max: 3 })

export const isQuorate = ({ servers, quorum }: ZooView, { reaches }: ServerView): boolean =>
  servers.filter(({ id, votes }) => votes && reaches.includes(id)).length >= quorum

/** Whether this server serves under that leader, and can talk to it. */
export const isWith = (server: ServerView, leader: ServerView): boolean =>
  server.phase === 'broadcast' && server.leader === leader.id && server.reaches.includes(leader.id)

/** The servers that serve under this leader, itself included. */
export const campOf = ({ servers }: ZooView, leader: ServerView) => servers.filter((one) => isWith(one, leader))

/** The leader that can commit a write now. */
export const workingLeader = ({ servers, quorum }: ZooView): ServerView | undefined =>
  servers.find(
    (one) =>
      one.role === 'leader' &&
      one.phase === 'broadcast' &&
      servers.filter((other) => other.votes && isWith(other, one)).length >= quorum,
  )

/** What keeps two processes apart, as a clause about the second. */
export function barrier({ world }: SuggestionContext, from: ProcessId, to: ProcessId): string | null {
  const held = world.flights.find((one) => one.held && [from, to].includes(one.from) && [from, to].includes(one.to))
  return obstacle(world, from, to) ?? (held ? `${who(held.from)}’s messages to ${who(held.to)} are delayed` : null)
}

/** The server that the client tried, if the user's request has failed for lack of a connection. */
export const triedServer = ({ events, request }: SuggestionContext): ProcessId | undefined =>
  events.findLast(
    ({ fact, at, about }) => fact === FACT.unconnected && at === request?.answeredAt && about[0] === request.client,
  )?.about[1]

/** Undoes each fault in force, those of these processes first. */
export function waysOut({ world }: SuggestionContext, first: readonly ProcessId[] = []): Suggestion[] {
  const links = new Map(
    world.flights.flatMap(({ held, from, to }) => (held ? [[`${from} ${to}`, { from, to }] as const] : [])),
  )
  const commands = [...links.values()].map((link) => ({ type: 'link', link, settings: { hold: false } }) as const)
  const urgent = world.processes.filter(({ id, status }) => status !== 'up' && first.includes(id)).length
  const ways = repairs(world, first)
  return commands.length > 0 ? ways.toSpliced(urgent, 0, { label: 'End the delay', commands }) : ways
}

/** What keeps a client from the leader, as a clause. */
export function troubleOf({ servers }: ZooView, context: SuggestionContext, client: ClientView, leader: ServerView) {
  const own = servers.find(({ id }) => id === client.server)
  if (client.status !== 'up' || own === undefined)
    return { clause: `${who(client.id)} is ${client.status}`, isLasting: true }
  if (!servers.some((one) => isWith(one, leader) && barrier(context, client.id, one.id) === null))
    return { clause: `${who(client.id)} is cut off from the quorum`, isLasting: true }
  const tie = client.phase === 'connected' ? 'is still connected to' : 'tries'
  if (own.status !== 'up')
    return { clause: `${who(client.id)} ${tie} ${own.id}, which is ${own.status}`, isLasting: false }
  const clause =
    barrier(context, client.id, own.id) ??
    barrier(context, leader.id, own.id) ??
    (isWith(own, leader) ? null : `${own.id} does not serve yet`)
  return clause === null ? null : { clause, isLasting: false }
}

/** A write by an idle client that is connected to one of these servers. */
export function writeAt(view: ZooView, context: SuggestionContext, servers: readonly ServerView[], label: string) {
  const { write, spent, problem } = draftOf(view, context)
  const client = clientAt(view, servers)
  if (view.topic === 'locks' || problem !== null || client === undefined) return false
  return { label, ...asks(client.id, write), inputs: spent }
}

export const clientAt = ({ clients }: ZooView, servers: readonly ServerView[]): ClientView | undefined =>
  clients.find(
    (one) =>
      one.status === 'up' &&
      one.phase === 'connected' &&
      one.asks === null &&
      servers.some(({ id }) => id === one.server),
  )

export function askedBy({ id, askedType: type }: ClientView): string {
  const kind =
    type === 'setData' || type === 'write' || type === 'create' ? 'write' : type === 'getData' ? 'read' : 'request'
  return `${who(id)}’s ${kind}`
}

export function silenceRule({ world }: SuggestionContext): string {
  const { tickTime, syncLimit } = world.config as ZooConfig
  return `A crashed machine, a pause and a cut are all silent. So a leader and a follower give each other up only after ${formatDuration(tickTime * syncLimit)} without a ping (syncLimit).`
}

/** No leader can commit: too few servers can talk, they wait for the old leader, or they elect a new one. */
export function leaderless(view: ZooView, context: SuggestionContext): Headline {
  const { servers, quorum, clients } = view
  const asker = clients.find((one) => one.asks !== null)
  const able = servers.filter((one) => one.votes && isQuorate(view, one))
  const meanwhile = asker ? ` ${askedBy(asker)} waits.` : ''
  if (able.length === 0) return withoutQuorum(view, context, meanwhile)
  const old = servers.find(
    ({ role, phase, patience }) => role === 'leader' && phase === 'broadcast' && patience !== null,
  )
  const write = (old && writeAt(view, context, [old], 'Write at the old leader')) || {
    control: 'write',
    label: 'Write meanwhile',
  }
  const suggestions = [asker === undefined && write, ...waysOut(context)]
  const patient = able.filter(({ patience, role }) => patience !== null && role !== 'leader')
  const [first] = patient.toSorted((a, b) => (a.patience?.dueAt ?? 0) - (b.patience?.dueAt ?? 0))
  if (first?.patience && first.leader !== null)
    return headlines.waiting(
      `${briefObstacle(context.world, first.id, first.leader) ?? barrier(context, first.id, first.leader) ?? ''}, but ${they(patient, 'still waits', 'still wait')} for this leader.${meanwhile}`,
      `${silenceRule(context)} Until then nobody votes, and no write commits.\nIf only the leader’s process crashes, its connections close and the election starts at once.`,
      { waitsUntil: first.patience.dueAt, suggestions },
    )
  const own = stalled(view, context)?.why ?? ''
  const why =
    `A leader needs the votes of ${quorum} servers, and the newest log wins. It then picks a new epoch, and copies its history to a quorum. Until then these servers answer nothing, not even reads.\n${own}`.trim()
  const isElected = able.some(({ role }) => role === 'leader')
  const looking = able.filter(({ role }) => role === 'looking')
  const resends = looking.map(({ id }) => timerOf(context.world, id, 'resendVote'))
  const isIdle = resends.every((timer) => timer !== undefined && timer.dueAt - timer.setAt > SECOND)
  if (!isElected && looking.length > 0 && isIdle && !context.world.flights.some(({ type }) => type === 'Notification'))
    return headlines.waiting(
      `A quorum can talk, but the election waits until the votes are sent again.${meanwhile}`,
      'A server that hears no votes sends its own again, and doubles the wait each time, up to 60 s. Nothing tells it that the network is whole again.',
      { waitsUntil: Math.min(...resends.map((timer) => timer?.dueAt ?? Infinity)), suggestions },
    )
  return headlines.busy(`${electionText(able, quorum)}.${meanwhile}`, why, { suggestions })
}

/** A leader that has lost its followers does not vote until it steps down. */
function electionText(able: readonly ServerView[], quorum: number): string {
  const old = able.find(({ role, phase }) => role === 'leader' && phase === 'broadcast')
  return old && able.filter((one) => one === old || (one.role !== 'looking' && one.leader === old.id)).length < quorum
    ? `${old.id} still acts as the leader, but no quorum follows it`
    : `${they(able, 'is looking for', 'are choosing')} a leader`
}

function withoutQuorum(view: ZooView, context: SuggestionContext, meanwhile: string): Headline {
  const { servers, quorum, topic } = view
  const voters = servers.filter(({ votes }) => votes)
  const up = voters.filter(({ status }) => status === 'up')
  const serving = up.filter(({ phase }) => phase === 'broadcast')
  const count =
    up.length === 0
      ? 'No server is up'
      : `Only ${up.length} of ${voters.length} servers ${up.length === 1 ? 'is' : 'are'} up`
  const effect =
    topic === 'locks'
      ? ' No lock can change hands.'
      : serving.length > 0
        ? ' No write can commit.'
        : ' Even reads fail.'
  const own = stalled(view, context)
  const missing = [
    ...['down', 'paused', 'stalled'].flatMap((status) => {
      const stopped = voters.filter((one) => one.status === status)
      return stopped.length === 0 ? [] : `${they(stopped, 'is', 'are')} ${status}`
    }),
    ...(up.length < quorum ? [] : [`no ${quorum} running servers can reach each other`]),
  ]
  const rule = `A write and an election each need ${quorum} of the ${voters.length} voting servers, but ${missing.join(', and ')}.`
  const rest =
    serving.length > 0
      ? `${silenceRule(context)} Until then, ${they(serving, 'still answers', 'still answer')} reads.`
      : 'A server without a leader closes its connections, and answers no reads either.'
  const text = `${up.length < quorum ? `${count}, and a quorum is ${quorum}` : `No side has a quorum of ${quorum}`}.${meanwhile || (own ? ` ${own.text}` : effect)}`
  return headlines.stuck(text, `${own?.why ?? ''}\n${rule} ${rest}`.trim(), {
    isCertain: true,
    suggestions: [
      up.length >= quorum && context.world.cuts.length > 0 && repairs(context.world)[0],
      ...waysOut(context, up.length < quorum ? voters.map(({ id }) => id) : []),
    ],
  })
}
