import {
  type Event,
  MOST_CELLS,
  MOST_ROWS,
  names,
  type Noted,
  plural,
  type ProcessId,
  serverRow,
  type StateRow,
  type Trace,
  type Trip,
  type TripFilter,
  who,
} from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { drawSilence } from './faults.ts'
import type { Asked } from './parts.ts'

export type Failed = Noted<Gossip, 'probeFailed'>
type Ping = Trip<Gossip, 'Ping'>

export interface Probe {
  ping: Ping
  ack: Trip<Gossip> | undefined
  /** The end of the wait for the direct ack. Undefined if that came in time, or the wait goes on. */
  timeout: Event<Gossip> | undefined
  /** The four messages of each indirect ping, as far as they were sent. The most successful is first. */
  detours: readonly (readonly Trip<Gossip>[])[]
}

/** The pings that servers sent for themselves, and not as helpers. */
export const ownPings = (trace: Trace<Gossip>, filter: TripFilter<Gossip, 'Ping'>): Ping[] =>
  trace.trips('Ping', filter).filter(({ sent }) => trace.broughtBy(sent)?.message.type !== 'IndirectPing')

const ackTo = (trace: Trace<Gossip>, trip: Trip<Gossip> | undefined, receiver: ProcessId, seq: number | undefined) =>
  trip && trace.firstTrip('Ack', { from: trip.to, to: receiver, message: { seq }, sentAfter: trip.arrival })

export function probeOf(trace: Trace<Gossip>, ping: Ping): Probe {
  const ack = ackTo(trace, ping, ping.from, ping.message.seq)
  const tick = trace.firstEvent('expired', { process: ping.from, timer: 'probe', after: ping.sent })
  const timeout = tick && tick.seq < (ack?.arrival ?? Infinity) ? tick : undefined
  const detours = trace
    .trips('IndirectPing', { from: ping.from, message: { seq: ping.message.seq } })
    .map((asked) => detourOf(trace, asked))
    .toSorted((a, b) => (a[3]?.arrival ?? Infinity) - (b[3]?.arrival ?? Infinity) || b.length - a.length)
  return { ping, ack, timeout, detours }
}

function detourOf(trace: Trace<Gossip>, asked: Trip<Gossip, 'IndirectPing'>): Trip<Gossip>[] {
  const { from: prober, to: helper, message } = asked
  const ping = trace
    .trips('Ping', { from: helper, to: message.target })
    .find(({ sent }) => trace.broughtBy(sent) === asked)
  const ack = ackTo(trace, ping, helper, ping?.message.seq)
  return [asked, ping, ack, ackTo(trace, ack, prober, message.seq)].filter((trip) => trip !== undefined)
}

/** The direct ack and the first indirect one, in the order of their arrival. */
const acksOf = ({ ack, detours }: Probe): Trip<Gossip>[] =>
  [ack, detours[0]?.[3]]
    .flatMap((trip) => (trip?.fate === 'arrived' ? trip : []))
    .toSorted((a, b) => a.arrival - b.arrival)

function probeBehind(trace: Trace<Gossip>, { process, note, seq }: Failed): Probe | undefined {
  const ping = ownPings(trace, { from: process, to: note.node, sentBefore: seq }).at(-1)
  return ping && probeOf(trace, ping)
}

/** How much of a probe is drawn: all, all with one sentence, or only its ping. */
export type Detail = 'full' | 'brief' | 'ping'

/** Draws the fault, the ping, one indirect ping and the waits up to `end`. Returns whether there was a fault. */
function drawAttempts(asked: Asked, probe: Probe, end: Event<Gossip>, detail: Detail): boolean {
  const { trace, sketch } = asked
  const { ping, ack, timeout, detours } = probe
  const { from: prober, to: node } = ping
  sketch.show(node, prober)
  const hasFault = drawSilence(asked, { node, waiter: prober, timeout: timeout ?? end }, [ping, ack])
  const isSlow = (trip: Trip<Gossip>) =>
    timeout && trip.end && trip.fate === 'arrived' && trip.end.at - trip.sent.at > (timeout.at - ping.sent.at) / 4
  const timed = (label: string, trip: Trip<Gossip>) =>
    trip.end && isSlow(trip) && !wasAsleep(trace, trip) ? `${label}: ${sketch.between(trip.sent, trip.end)}` : label
  sketch.arrow(ping, timed('ping', ping))
  if (ack && (detail !== 'ping' || ping.arrival < end.seq)) sketch.arrow(ack, timed('ack', ack))
  if (detail === 'ping') return hasFault
  sketch.wait(prober, ping.sent, timeout ?? end)
  if (timeout === undefined) return hasFault
  const [detour = []] = detours
  const labels = [`ping ${who(node)} for me`, 'ping', 'ack', 'ack']
  // The direct ack says all if it is the first to arrive.
  if ((ack?.arrival ?? Infinity) >= (detour[3]?.arrival ?? Infinity))
    for (const [i, trip] of detour.entries()) if (trip.sent.seq < end.seq) sketch.arrow(trip, labels[i] ?? '')
  sketch.wait(prober, timeout, end, `${sketch.between(timeout, end)} more`)
  const { mistakes } = trace.worldAfter(timeout).configOf(prober)
  const noAck = whyNoAck(asked, probe, timeout)
  if (mistakes.noIndirectProbes) {
    const tell = `${noAck} ${who(prober)} should ask others to try, but that rule is off.`
    sketch.mark(timeout, 'asks no helper: rule off', { mistake: 'noIndirectProbes', tell })
  } else {
    const helpers = detours[0] ? `${who(prober)} asks ${plural(detours.length, 'other server')} to try.` : ''
    sketch.mark(timeout, 'no ack', { tell: detail === 'full' && `${noAck} ${helpers}`.trim() })
  }
  return hasFault
}

/** From the fault to the suspicion. With `full`, it also tells of an ack that came too late. */
export function drawFailedProbe(asked: Asked, failed: Failed, detail: Detail, isTold = true): void {
  const { trace, sketch, until } = asked
  const { process: prober, note } = failed
  const probe = probeBehind(trace, failed)
  const hasFault = probe !== undefined && drawAttempts(asked, probe, failed, detail)
  const world = trace.worldAfter(failed)
  const isAlone = world.configOf(prober).indirectChecks === 0
  const through = note.helpers > 0 ? `, directly or through ${plural(note.helpers, 'helper')}` : ''
  const helpers = isAlone ? ', and asks no helper, because Helpers is 0' : through
  const isStalled = world.status(prober) === 'stalled'
  const missed = isStalled ? 'is stalled, and reads no ack' : `gets no ack in time${helpers}`
  sketch.mark(failed, `${note.helpers === 0 ? 'asked no helper: ' : ''}suspects ${who(note.node)}`, {
    tell: isTold && `${who(prober)} ${missed}. So it suspects ${who(note.node)}.`,
  })
  const late = probe && acksOf(probe).find(({ arrival }) => arrival > failed.seq)
  if (detail !== 'full' || !late?.end || (asked.event === null && late.arrival > until.seq)) return
  const time = sketch.between(failed, late.end)
  if (!hasFault) sketch.toScale()
  sketch.shade([prober], failed, late.end, `${time} late`, 'allowed')
  sketch.mark(late.end, '', { tell: `${who(note.node)} had answered. The first ack comes ${time} too late.` })
}

/** Why it is this server that suspects another: its probe, and whom the others have pinged since that one stopped. */
export function drawAccuser(asked: Asked, failed: Failed): void {
  const { trace, sketch, world } = asked
  const { process: prober, note } = failed
  sketch.ask(`Why does ${who(prober)} suspect ${who(note.node)}?`)
  drawFailedProbe(asked, failed, 'full')
  const stop = world.stopOf(note.node)
  const pings = ownPings(trace, { sentAfter: stop, sentBefore: failed }).filter(({ from }) => from !== prober)
  const first = trace.firstNote('probeFailed', { note: { node: note.node }, after: stop })
  if (stop === 0 || pings.length === 0 || first?.seq !== failed.seq) return
  const rowOf = (id: ProcessId): StateRow => {
    const targets = pings.flatMap(({ from, to }) => (from === id ? to : []))
    return serverRow(`${who(id)} pinged`, targets.slice(-MOST_CELLS), (to) => to === note.node && 'decides')
  }
  const later = pings.filter(({ to }) => to === note.node).map(({ from }) => from)
  const pingers = [...new Set([...later, ...pings.map(({ from }) => from)])]
  sketch.mark(failed, '', {
    tell: later[0]
      ? `The ${later[1] ? 'probes' : 'probe'} of ${names(later)} ${later[1] ? 'have' : 'has'} not run out yet.`
      : `No other server has pinged ${who(note.node)} since it stopped.`,
    shows: pingers.slice(0, MOST_ROWS).toSorted().map(rowOf),
  })
}

/** A probe that is still waiting. */
export function drawOpenProbe(asked: Asked, probe: Probe): void {
  const { sketch, until } = asked
  const { from: prober, to: node } = probe.ping
  drawAttempts(asked, probe, until, 'full')
  sketch.mark(until, 'still waits', {
    on: prober,
    tell: `${who(prober)} is still waiting for an ack. Its probe has not run out, so it does not suspect ${who(node)} for that.`,
  })
}

/** A probe whose direct ack was missing, and that an ack saved after all. False if none did. */
export function drawRescue(asked: Asked, probe: Probe): boolean {
  const { trace, sketch } = asked
  const { from: prober, to: node, message } = probe.ping
  const overTcp = trace.firstTrip('StreamAck', { to: prober, message: { seq: message.seq } })
  const saving = acksOf(probe)[0] ?? overTcp
  if (!saving?.end || saving.fate !== 'arrived' || probe.timeout === undefined) return false
  sketch.ask(`Why does ${who(prober)} not suspect ${who(node)}?`)
  drawAttempts(asked, probe, saving.end, 'full')
  if (saving === overTcp) {
    sketch.arrow(trace.broughtBy(saving.sent), 'ping over TCP')
    sketch.arrow(saving, 'ack')
  }
  const way = saving === overTcp ? 'over TCP' : saving.from === node ? 'late' : `through ${who(saving.from)}`
  sketch.mark(saving.end, 'one ack is enough', { verdict: 'fine', tell: `An ack comes ${way}. One ack is enough.` })
  return true
}

/** It waited for a paused or stalled receiver, so its time is not the network's. */
const wasAsleep = (trace: Trace<Gossip>, { to, sent, arrival }: Trip<Gossip>): boolean =>
  trace.firstEvent('resumed', { process: to, after: sent, before: arrival }) !== undefined

function whyNoAck({ trace, sketch }: Asked, { ping, ack }: Probe, timeout: Event<Gossip>): string {
  const world = trace.worldAfter(timeout)
  const obstacle = sketch.obstacle([ping, ack])
  if (obstacle !== '') return `The ping gets no ack, because ${obstacle}.`
  if (world.status(ping.from) === 'stalled') return `${who(ping.from)} is stalled, so it does not read the ack.`
  const status = world.status(ping.to)
  return status === 'up'
    ? `${who(ping.to)}’s ack does not come in time.`
    : `${who(ping.to)} is ${status}, so it does not answer the ping.`
}
