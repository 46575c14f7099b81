import {
  distinct,
  type Event,
  type Inquiry,
  isLostTrip,
  names,
  type ProcessId,
  type Trip,
  verb,
  who,
  type World,
} from '../../../../../kit/index.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { leading } from '../bars.ts'
import { type Group, MISSING, serversCard } from '../cards.ts'
import { faultsAround, isAsleep, obstacleOf, stopOf } from '../faults.ts'
import { latest, leadersIn, type MaybeEvent, stateIn, votersIn } from '../lookups.ts'
import type { StepDown } from './election.ts'

/* Who reaches whom, and whether that is a majority. */

const MOST_ROUNDS = 12

/** The running voters that a server and its messages reach both ways, with itself. */
export const reachedIn = (world: World<Raft>, id: ProcessId, voters = votersIn(world, id)): ProcessId[] =>
  voters.filter((one) => world.has(one) && world.status(one) === 'up' && !world.isCut(id, one) && !world.isCut(one, id))

const lastFault = (faults: readonly MaybeEvent[]): number => Math.max(0, ...faults.map((one) => one?.seq ?? 0))

/** Draws a server's latest heartbeats or requests for votes that have all been answered or lost, and returns them. */
function drawRound(
  { trace, sketch }: Inquiry<Raft>,
  id: ProcessId,
  voters: readonly ProcessId[],
  since: number,
): Trip<Raft>[] {
  const asked = trace.trips(['AppendEntries', 'RequestVote', 'PreVote'], { from: id, to: voters, sentAfter: since })
  const replies = trace.trips(['AppendEntriesReply', 'RequestVoteReply', 'PreVoteReply'], { to: id, sentAfter: since })
  const everyone = distinct(asked.map(({ to }) => to)).length
  const replyTo = ({ to, arrival }: Trip<Raft>) => replies.find(({ from, sent }) => from === to && sent.seq > arrival)
  const isOver = (trip: Trip<Raft>) =>
    trip.fate !== 'loss' &&
    (isLostTrip(trip) || isAsleep(trace.world, trip.to) || /arrived|cut/.test(replyTo(trip)?.fate ?? ''))
  const round = distinct(asked.map(({ sent }) => trace.trigger(sent)))
    .slice(-MOST_ROUNDS)
    .map((step) => asked.filter(({ sent }) => trace.isSameStep(sent, step)))
    .findLast((trips) => trips.length === everyone && trips.every(isOver))
  for (const trip of round ?? []) {
    const { message } = trip
    const reply = replyTo(trip)
    const label = { AppendEntries: 'heartbeat', RequestVote: 'vote for me?', PreVote: 'would you vote?' }[message.type]
    sketch.arrow(trip, label, { hue: 'term' in message ? termHue(message.term) : null })
    if (reply) sketch.arrow(reply, 'voteGranted' in reply.message ? (reply.message.voteGranted ? 'yes' : 'no') : 'ok')
  }
  return round ?? []
}

/** Whom a leader still reaches. */
export function drawReach(inquiry: Inquiry<Raft>, leader: ProcessId): void {
  const { trace, sketch } = inquiry
  const { world, end } = trace
  const voters = votersIn(world, leader)
  const reached = reachedIn(world, leader)
  const away = voters.filter((id) => !reached.includes(id))
  if (away.length === 0 || leading(world, leader) === null) return
  const needed = majorityOf(voters.length)
  const isEnough = reached.length >= needed
  const faults = faultsAround(trace, world, leader, away)
  sketch.ask(
    isEnough ? `Why can ${who(leader)} go on without ${names(away)}?` : `Why can ${who(leader)} commit nothing?`,
  )
  sketch.show(leader, ...away, ...reached)
  sketch.fault(faults)
  const round = drawRound(inquiry, leader, voters, lastFault(faults))
  const held = round.find(({ to, fate }) => fate === 'arrived' && away.includes(to))
  if (held?.end && !isEnough)
    sketch.mark(held.end, 'hears a leader: no election', {
      tell: `${who(leader)}’s heartbeats still reach ${who(held.to)}, so it does not time out. Its replies are lost.`,
    })
  const share = `${reached.length} of ${voters.length}`
  sketch.mark(end, isEnough ? `${share}: a majority` : `only ${share}, needs ${needed}`, {
    on: leader,
    verdict: isEnough ? 'fine' : null,
    tell: `Counting itself, ${who(leader)} hears from ${share} voters. A majority is ${needed}.`,
    shows: serversCard(['answer', reached, { hue: leading(world, leader)?.hue }], ['silent', away, MISSING]),
  })
}

/** No server reaches a majority of these voters at an event. */
export function drawNoMajority(inquiry: Inquiry<Raft>, voters: readonly ProcessId[], at: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const world = at === trace.end ? trace.world : trace.worldAfter(at)
  const known = voters.filter((id) => world.has(id))
  const up = known.filter((id) => world.status(id) === 'up')
  const stopped = known.filter((id) => !up.includes(id))
  const reachOf = (id: ProcessId) => reachedIn(world, id, known)
  const [best] = [...leadersIn(world).filter((id) => up.includes(id)), ...up].toSorted(
    (a, b) => reachOf(b).length - reachOf(a).length,
  )
  const needed = majorityOf(voters.length)
  const most = best === undefined ? 0 : reachOf(best).length
  const on = best ?? known[0]
  if (on === undefined || most >= needed) return
  const stops = stopped.map((id) => stopOf(trace, world, id))
  const faults = up.length < needed ? stops : [...stops, ...up.flatMap((id) => faultsAround(trace, world, id, up))]
  sketch.ask('Why is there no majority?')
  sketch.show(on, ...known)
  sketch.fault(faults)
  if (at === trace.end) drawRound(inquiry, on, voters, lastFault(faults))
  const sides = up.filter((id, i) => up.findIndex((one) => reachOf(one).join() === reachOf(id).join()) === i)
  const groups: Group[] =
    up.length < needed ? [['running', up]] : sides.slice(0, 3).map((id) => [`${who(id)} reaches`, reachOf(id)])
  const count = up.length < needed ? up.length : most
  const counted =
    stopped.length > 0 &&
    `${verb(stopped, 'does', 'do')} not run, but still ${stopped.length > 1 ? 'count' : 'counts'}.`
  const tell =
    up.length < needed
      ? `${counted} That leaves ${count} of ${voters.length} voters, and a majority is ${needed}.`
      : `No server reaches more than ${count} of the ${voters.length} voters both ways, counting itself. A majority is ${needed}.`
  sketch.mark(at, `${up.length < needed ? 'only' : 'at most'} ${count} of ${voters.length}, needs ${needed}`, {
    on,
    tell,
    shows: serversCard(...groups, ['stopped', stopped, MISSING]),
  })
}

/** The leader has stopped or is cut off, and this follower has not timed out yet. */
export function drawWaiting({ trace, sketch }: Inquiry<Raft>, leader: ProcessId, follower: ProcessId): void {
  const { world, end } = trace
  const beats = trace.trips('AppendEntries', { from: leader, to: follower })
  const heard = beats.findLast(({ fate }) => fate === 'arrived')
  // A follower may never have heard this leader.
  const lost = beats.filter((trip) => trip.sent.seq > (heard?.sent.seq ?? 0) && isLostTrip(trip))
  const first = heard ?? lost[0]
  if (first === undefined || stateIn(world, follower)?.role !== 'follower') return
  const look = { hue: termHue(first.message.term) }
  sketch.show(leader, follower)
  const stop = trace.lastEvent('crashed', { process: leader, after: first.sent })
  if (!sketch.fault([stop, ...faultsAround(trace, world, follower, [leader])])) return
  sketch.ask('Why is there no election yet?')
  sketch.arrow(heard, 'last heartbeat', look)
  sketch.arrow(lost, 'heartbeat', look)
  const restart = trace.lastEvent(['started', 'resumed'], { process: follower })
  sketch.wait(follower, latest(heard?.end ?? first.sent, restart), end, 'waits for a heartbeat')
  sketch.mark(end, 'has not timed out yet', {
    on: follower,
    tell: `Nobody tells ${who(follower)}. It notices only the silence, and its election timer has not run out yet.`,
  })
}

/** Check-quorum: a leader that hears from too few followers resigns. */
export function drawLostQuorum(inquiry: Inquiry<Raft>, down: StepDown): void {
  const { trace, sketch } = inquiry
  const leader = down.process
  const world = trace.worldAfter(down)
  const isRecent = ({ sent }: Trip<Raft>) => sent.at >= down.at - world.config.electionTimeoutMin && sent.seq < down.seq
  const beats = trace.trips('AppendEntries', { from: leader }).filter(isRecent)
  const acks = trace.trips('AppendEntriesReply', { to: leader }).filter(isRecent)
  const { causes, clause } = obstacleOf(inquiry, [...beats, ...acks], world)
  const voters = votersIn(world, leader)
  const heard = voters.filter(
    (id) => id === leader || acks.some(({ from, arrival }) => from === id && arrival < down.seq),
  )
  sketch.ask(`Why does ${who(leader)} step down?`)
  sketch.show(leader)
  sketch.fault([...causes, beats[0] ? null : trace.lastEvent('paused', { process: leader, before: down })])
  sketch.arrow(beats, 'heartbeat', { hue: termHue(down.note.term) })
  sketch.arrow(acks, 'ok')
  const lastAcks = voters
    .flatMap((id) => trace.lastTrip('AppendEntriesReply', { from: id, to: leader, arrivedBefore: down })?.end ?? [])
    .toSorted((a, b) => b.seq - a.seq)
  const lastMajority = lastAcks[majorityOf(voters.length) - 2]
  if (lastMajority)
    sketch.wait(leader, lastMajority, down, `leads, but hears no majority for ${sketch.between(lastMajority, down)}`)
  if (beats[0])
    sketch.mark(beats[0].sent, '', {
      tell: `${who(leader)} sends heartbeats, but ${clause || 'the answers take too long'}.`,
    })
  sketch.mark(down, 'no majority: steps down', {
    tell: `No majority has answered in time, so ${who(leader)} steps down (check-quorum).`,
    shows:
      heard.length < majorityOf(voters.length) &&
      serversCard(['answer', heard], ['silent', voters.filter((id) => !heard.includes(id)), MISSING]),
  })
}
