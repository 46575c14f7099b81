import {
  clientName,
  type Event,
  isLostTrip,
  MOST_CELLS,
  type ProcessId,
  type Requested,
  serverRow,
  type StateRow,
  type Trip,
  verb,
  who,
} from '../../../../kit/index.ts'
import { ballotText } from '../../protocol/ballot.ts'
import { operationOf } from '../../protocol/store.ts'
import type { Paxos } from '../../types.ts'
import { claimantOf, operationText } from '../labels.ts'
import { comparison, onePerLink, type Scene } from './scene.ts'

/* Messages that do not arrive, and the faults behind them. */

const LABELS: Partial<Record<Paxos['message']['type'], string>> = {
  Accepted: 'vote',
  NotLeader: 'I do not lead',
  LastVote: 'last vote',
  KeyAccepted: 'vote',
  KeyCommitted: 'saved',
  KeyReject: 'no',
  Reject: 'no',
}

export const labelOf = ({ message }: Trip<Paxos>): string =>
  LABELS[message.type] ?? message.type.replace('Key', '').toLowerCase()

/** The loss of a message, or the pause that keeps its receiver from reading it. */
function hindranceOf({ trace, world, end }: Scene, trip: Trip<Paxos>): Event<Paxos> | null {
  if (trip.arrival <= end.seq) return null
  if (isLostTrip(trip) && trip.end !== null && trip.end.seq <= end.seq) return trip.end
  return world.has(trip.to) && world.status(trip.to) !== 'down' ? trace.event(world.stopOf(trip.to)) : null
}

/** Draws the messages that are lost or unread, and their faults. Returns the reason as a clause, empty if there is none. */
export function drawHindrances(scene: Scene, trips: readonly Trip<Paxos>[]): string {
  const { sketch, world } = scene
  const hindered = trips.filter((trip) => hindranceOf(scene, trip) !== null)
  for (const trip of hindered) sketch.arrow(trip, labelOf(trip))
  sketch.fault(hindered.map((trip) => hindranceOf(scene, trip)))
  const isLost = (trip: Trip<Paxos>) => hindranceOf(scene, trip) === trip.end
  const asleep = [...new Set(hindered.flatMap((trip) => (isLost(trip) ? [] : trip.to)))]
  const pauses = asleep.map((id) => `${who(id)} is ${world.status(id)}`)
  return [sketch.obstacle(hindered.filter(isLost)), ...pauses].filter(Boolean).join(' and ')
}

/** The event that keeps a server from answering another, or 0. */
const faultBetween = ({ world }: Scene, id: ProcessId, other: ProcessId): number =>
  world.stopOf(other) || world.cutOf(id, other) || world.cutOf(other, id)

const reachOf = (scene: Scene, id: ProcessId): ProcessId[] =>
  scene.acceptors.filter((other) => faultBetween(scene, id, other) === 0)

export const hasQuorum = (scene: Scene, id: ProcessId): boolean =>
  reachOf(scene, id).length >= Math.max(scene.needs.promises, scene.needs.votes)

/** The latest message between a server and each absent one that did not get through. */
const lastAttempts = (scene: Scene, id: ProcessId, absent: readonly ProcessId[]): Trip<Paxos>[] =>
  absent.flatMap((other) => {
    const between = scene
      .trips()
      .filter(({ from, to }) => (from === id && to === other) || (from === other && to === id))
      .filter((trip) => hindranceOf(scene, trip) !== null)
    const isAnswerLost = !scene.world.isCut(id, other) && scene.world.stopOf(other) === 0
    return between.findLast(({ from }) => from === (isAnswerLost ? other : id)) ?? []
  })

/** Why a server gets no quorum: the faults that keep the others from it. Returns the conclusion. */
function drawAbsent(scene: Scene, id: ProcessId): { tell: string; shows: StateRow[] } {
  const { sketch, trace, world, acceptors, needs } = scene
  const reached = reachOf(scene, id)
  const absent = acceptors.filter((other) => !reached.includes(other))
  const stateOf = (other: ProcessId) => (world.stopOf(other) === 0 ? 'out of reach' : world.status(other))
  sketch.show(id, ...absent, ...reached)
  sketch.fault(trace.faultsAround(world, id, absent))
  for (const trip of lastAttempts(scene, id, absent)) sketch.arrow(trip, labelOf(trip))
  const reasons = [...new Set(absent.map(stateOf))].map((state) => {
    const ids = absent.filter((other) => stateOf(other) === state)
    return `${verb(ids, 'is', 'are')} ${state}`
  })
  const shows =
    acceptors.length > MOST_CELLS ? [] : [serverRow('reaches', acceptors, (one) => absent.includes(one) && 'lacks')]
  const count = `${reached.length} of ${acceptors.length} servers, and needs ${Math.max(needs.promises, needs.votes)}`
  return { tell: `${reasons.join(', and ')}. So ${who(id)} reaches only ${count}.`, shows }
}

export function drawNoQuorum(scene: Scene, id: ProcessId): void {
  if (scene.world.stopOf(id) !== 0 || hasQuorum(scene, id)) return
  const { tell, shows } = drawAbsent(scene, id)
  scene.sketch.ask(`Why does ${who(id)} get no quorum?`)
  scene.sketch.mark(scene.end, 'no quorum', {
    on: id,
    verdict: 'allowed',
    shows,
    tell: `${tell} If fewer were enough, the others could choose something else.`,
  })
}

/** The messages between a client and the servers that belong to one request. */
export function talkOf(scene: Scene, { id, client }: Requested<Paxos>) {
  const [, serial] = operationOf(id)
  const own = { message: { serial } }
  const requests = scene.trips('Request', { ...own, from: client })
  const redirects = scene.trips('NotLeader', { ...own, to: client })
  const isRedirected = ({ to, arrival }: Trip<Paxos>) =>
    redirects.some(({ from, sent }) => from === to && sent.seq > arrival)
  const taken = requests.filter((trip) => trip.arrival <= scene.end.seq && !isRedirected(trip))
  /** `taken` is the first request to reach the last server that worked on it. */
  return {
    requests,
    redirects,
    answers: scene.trips('Answer', { ...own, to: client }),
    taken: taken.find(({ to }) => to === taken.at(-1)?.to),
  }
}

/** The name on the stage: the person who claims a key, or else the client. */
export const askerOf = ({ what, client }: Requested<Paxos>): string =>
  claimantOf(what) ?? clientName(client) ?? who(client)

export function drawAsking({ sketch }: Scene, request: Requested<Paxos>, trip: Trip<Paxos> | undefined): void {
  const { what, client } = request
  const role = askerOf(request)
  if (role !== who(client)) sketch.cast(client, { role })
  sketch.arrow(trip, claimantOf(what) !== null && 'key' in what ? `claim “${what.key}”` : operationText(what))
}

/** A replica refuses a coordinator, because a rival's higher ballot has reached it first. */
function drawOvertaking(scene: Scene, refusal: Trip<Paxos, 'KeyReject'>): string {
  const { from, sent, message } = refusal
  const arrived = scene.trips(['KeyPrepare', 'KeyPropose'], { to: from, arrivedBefore: sent })
  const ballotOf = ({ message: one }: (typeof arrived)[number]) => ('ballot' in one ? one.ballot : one.proposal.ballot)
  const refused = arrived.findLast((trip) => trip.message.step === message.step)
  const rival = arrived.find((trip) => ballotOf(trip) === message.promised)
  for (const trip of [rival, refused])
    if (trip) scene.sketch.arrow(trip, `${labelOf(trip)} ${ballotText(ballotOf(trip))}`)
  scene.sketch.arrow(refusal, 'no')
  if (refused?.end)
    scene.sketch.mark(refused.end, 'refuses', {
      shows: comparison(message.promised, ballotOf(refused)),
      tell: `${who(from)} has promised ballot ${ballotText(message.promised)}, so it refuses ${ballotText(ballotOf(refused))}.`,
    })
  return `${who(from)} refuses`
}

/** What kept the server that took a request from answering, as a sentence. Empty if nothing did. */
function drawHoldUp(scene: Scene, request: Requested<Paxos>, taken: Trip<Paxos>, answers: readonly Trip<Paxos>[]) {
  const { sketch, trace, acceptors, needs, end } = scene
  const server = taken.to
  const lostAnswer = drawHindrances(scene, answers.slice(-1))
  if (lostAnswer !== '') return `The answer of ${who(server)} does not arrive, because ${lostAnswer}.`
  const stop = trace
    .events(['crashed', 'paused'], { process: server, after: taken.arrival, before: end })
    .findLast(({ seq, type }) => type === 'crashed' || scene.world.stopOf(server) === seq)
  if (stop !== undefined && answers.length === 0) {
    sketch.fault(stop)
    return `${who(server)} ${stop.type === 'crashed' ? 'crashes' : 'is paused'} before it answers.`
  }
  if (!hasQuorum(scene, server)) return drawAbsent(scene, server).tell
  const isPeer = (id: ProcessId) => id !== server && acceptors.includes(id)
  const since = scene.trips().filter(({ sent, message }) => sent.seq > taken.arrival && message.type !== 'Heartbeat')
  const own = since.filter(({ from, to }) => (from === server && isPeer(to)) || (to === server && isPeer(from)))
  const failed = own.filter((trip) => hindranceOf(scene, trip) !== null)
  const refusals = scene
    .trips('KeyReject', { arrivedBefore: end })
    .filter(({ message }) => message.step.startsWith(`${request.id}/`))
  const silent = new Set(failed.map(({ from, to }) => (from === server ? to : from)))
  const refusal = refusals.at(-1)
  if (!refusal && acceptors.length - silent.size >= Math.max(needs.promises, needs.votes)) return ''
  const reasons = [drawHindrances(scene, onePerLink(failed)), refusal && drawOvertaking(scene, refusal)]
  return `${who(server)} gets no quorum, because ${reasons.filter(Boolean).join(' and ')}.`
}

const MOST_TRIES = 3

/** Why no server works on a request, as a sentence. Empty if it is simply under way. */
function drawTries(scene: Scene, { requests, redirects }: ReturnType<typeof talkOf>): string {
  const tries = onePerLink(requests.toReversed()).slice(0, MOST_TRIES)
  const refusals = onePerLink(redirects.toReversed()).slice(0, MOST_TRIES)
  const lonely = refusals.find(({ from }) => scene.world.stopOf(from) === 0 && !hasQuorum(scene, from))?.from
  const obstacle = lonely ? '' : drawHindrances(scene, [...tries, ...refusals])
  for (const trip of refusals) {
    const request = requests.findLast(({ to, arrival }) => to === trip.from && arrival < trip.sent.seq)
    scene.sketch.arrow(request, 'request')
    scene.sketch.arrow(trip, labelOf(trip))
  }
  if (lonely) return `${who(lonely)} does not lead, and cannot. ${drawAbsent(scene, lonely).tell}`
  const followers = refusals.length > 0 && `${verb(refusals.map(({ from }) => from).toSorted(), 'does', 'do')} not lead`
  const reasons = [followers, obstacle].filter(Boolean).join(', and ')
  return reasons && `No server takes the request: ${reasons}.`
}

/** Why a request still waits, or has ended without a result. */
export function drawUnanswered(scene: Scene, request: Requested<Paxos>): void {
  const { sketch } = scene
  const { client, what, invoked, completed } = request
  const talk = talkOf(scene, request)
  const name = askerOf(request)
  sketch.show(client)
  drawAsking(scene, request, talk.taken)
  const reason = talk.taken ? drawHoldUp(scene, request, talk.taken, talk.answers) : drawTries(scene, talk)
  if (reason === '') return
  sketch.ask(`Why does ${name} ${completed ? 'get no result' : 'still wait'} for “${operationText(what)}”?`)
  sketch.mark(invoked, '', { tell: `${name} asks ${who(talk.requests[0]?.to ?? client)}: ${operationText(what)}.` })
  if (completed === null) return sketch.mark(scene.end, 'waits', { on: client, tell: reason })
  const answer = talk.answers.find(({ arrival }) => arrival < completed.seq)
  sketch.arrow(answer, 'unknown')
  const tell = `${reason} ${name} cannot know whether the request takes effect.`
  sketch.mark(completed, 'outcome unknown', { verdict: 'allowed', tell })
}
