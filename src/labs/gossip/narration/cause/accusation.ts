import {
  type Event,
  isLostTrip,
  type Noted,
  type ProcessId,
  type Trace,
  type Trip,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { type Asked, lastTurn, PINK, rowIn, rowOf, softened, type Turn, turnsAbout } from './parts.ts'
import { type Detail, drawFailedProbe, type Failed } from './probe.ts'

export type Declared = Noted<Gossip, 'declares'>

/** The failed probe with which a suspicion or a verdict began, however many servers have passed it on. */
export function probeThatBegan(trace: Trace<Gossip>, turn: Turn | undefined): Failed | undefined {
  if (turn === undefined) return undefined
  const { node, standing } = turn.note
  const trip = trace.broughtBy(turn)
  if (trip === null && standing === 'suspect')
    return trace.lastNote('probeFailed', { process: turn.process, before: turn })
  const earlier = turnsAbout(trace, node, trip?.sent ?? turn).findLast(
    (one) =>
      one.seq !== turn.seq && one.process === (trip?.from ?? turn.process) && /suspect|dead/.test(one.note.standing),
  )
  return probeThatBegan(trace, earlier)
}

/**
 * The first server to declare a death, as *Events* tells it. Other servers' timers run out a little later. A verdict
 * that its server has taken back by `last` belongs to an earlier accusation.
 */
export function firstVerdict(trace: Trace<Gossip>, last: Declared, counts = (_judge: ProcessId) => true): Declared {
  const { node, incarnation } = last.note
  const returns = turnsAbout(trace, node, last).filter(({ note }) => note.standing === 'alive')
  const stands = ({ process, seq }: Declared) => !returns.some((one) => one.process === process && one.seq > seq)
  const isSame = ({ note }: Declared) => note.node === node && note.incarnation === incarnation
  return trace.notes('declares').find((one) => isSame(one) && counts(one.process) && stands(one)) ?? last
}

export const lastVerdict = (trace: Trace<Gossip>, node: ProcessId, before: Event<Gossip>): Declared | undefined =>
  trace.lastNote('declares', { note: { node }, until: before })

/** From the fault and the failed probe to a server's verdict. */
export function drawVerdict(asked: Asked, declared: Declared, detail: Exclude<Detail, 'full'>): void {
  const { trace, sketch } = asked
  const judge = declared.process
  const { node, incarnation } = declared.note
  const suspected = lastTurn(trace, judge, node, declared)
  const failed = probeThatBegan(trace, suspected)
  sketch.show(node, judge)
  if (failed) drawFailedProbe(asked, failed, detail, detail === 'brief')
  const status = trace.worldAfter(declared).status(node)
  const isFirst = firstVerdict(trace, declared) === declared
  const verdict = `${who(judge)} ${isFirst ? 'is the first to declare' : 'declares'} ${who(node)} dead`
  const label = `${isFirst ? 'first to say' : 'says'} “${who(node)} is dead”`
  if (suspected) sketch.wait(judge, suspected, declared)
  const heard = suspected && trace.broughtBy(suspected)
  if (heard && heard.from === failed?.process) sketch.arrow(heard, `${who(node)} is suspect`)
  else if (heard && detail === 'brief') sketch.mark(suspected, 'hears the suspicion')
  const { reason, raised } = drawDefence(asked, failed ?? suspected ?? declared, declared)
  if (detail === 'ping')
    return sketch.mark(declared, `“${who(node)} is dead”`, {
      tell: `${reason} ${verdict}, in incarnation ${incarnation}.`,
    })
  sketch.mark(declared, label, {
    verdict: status === 'down' ? null : 'allowed',
    tell: `${reason} ${verdict}.`,
    shows: [
      valueRow('suspects', `inc. ${incarnation}`),
      ...(asked.world.configOf(judge).dynamicSuspicion ? [valueRow('confirmations', declared.note.confirmations)] : []),
      valueRow('refutation', raised ? `inc. ${raised} missed` : 'none', 'lacks'),
    ],
  })
}

/** Why no refutation reached the judge in time. `raised` is the incarnation with which the accused did refute. */
function drawDefence(asked: Asked, since: Event<Gossip>, declared: Declared): { reason: string; raised?: number } {
  const { trace, sketch } = asked
  const judge = declared.process
  const { node, incarnation } = declared.note
  const world = trace.worldAfter(declared)
  const own = world.state(node)?.incarnation ?? 0
  const says = (standing: string) => (trip: Trip<Gossip>) =>
    trip.sent.seq > since.seq && trip.sent.seq < declared.seq && rowIn(trip.message, node)?.standing === standing
  /** A lost message with this news. One between the judge and the accused needs no further lane. */
  const missed = (standing: string, to: ProcessId) => {
    const lost = trace.trips().filter((trip) => trip.to === to && isLostTrip(trip) && says(standing)(trip))
    return lost.find(({ from }) => from === judge || from === node) ?? lost[0]
  }
  if (own > incarnation) {
    const refuted = trace.lastNote('refutes', { process: node, before: declared })
    if (refuted && refuted.seq > since.seq) sketch.mark(refuted, `refutes: inc. ${own}`)
    sketch.arrow(missed('alive', judge), `${who(node)} is alive`)
    return { reason: `${who(node)} refutes, but that does not reach ${who(judge)} in time.`, raised: own }
  }
  if (world.status(node) !== 'up') return { reason: `${who(node)} is ${world.status(node)}, and cannot refute.` }
  const heard = trace.trips().find((trip) => trip.to === node && trip.arrival < declared.seq && says('suspect')(trip))
  if (heard && world.configOf(node).mistakes.noRefutation) {
    drawNoRefutation(asked, heard)
    return { reason: 'No refutation comes.' }
  }
  sketch.arrow(missed('suspect', node), 'you are suspect')
  sketch.mark(declared, 'has not heard: cannot refute', { on: node })
  return { reason: `${who(node)} does not hear of it in time to refute.` }
}

/** The planted mistake of a server that hears an accusation, and keeps silent. */
export function drawNoRefutation({ sketch }: Asked, trip: Trip<Gossip>): void {
  const row = rowIn(trip.message, trip.to)
  if (!trip.end || row === undefined) return
  sketch.arrow(trip, `you are ${row.standing}`, { hue: PINK })
  sketch.mark(trip.end, 'keeps silent: rule off', {
    mistake: 'noRefutation',
    tell: `${who(trip.to)} hears it. It should refute with incarnation ${row.incarnation + 1}, but that rule is off.`,
    shows: [rowOf('hears', row), rowOf('should say', { standing: 'alive', incarnation: row.incarnation + 1 }, 'lacks')],
  })
}

/** A suspicion that stands: the probe behind it, and how long the suspect still has. */
export function drawSuspicion(asked: Asked, turn: Turn): void {
  const { trace, sketch, world, until } = asked
  const holder = turn.process
  const { node } = turn.note
  const failed = probeThatBegan(trace, turn)
  const heard = trace.broughtBy(turn)
  const isOpen = world.state(holder)?.suspicions.has(node) && !trace.isSameStep(turn, until)
  sketch.show(node, holder)
  if (failed) drawFailedProbe(asked, failed, heard ? 'brief' : 'full')
  if (heard) {
    sketch.arrow(heard, heard.message.type === 'PushPull' ? 'my member list' : `${who(node)} is suspect`)
    sketch.mark(turn, 'suspects it too', {
      tell: `${who(holder)} hears it from ${who(heard.from)}, and suspects it too.${softened(heard, node)}`,
    })
  }
  if (!isOpen) return
  const timer = world.timers(holder).find((one) => one.timer === `suspect ${node}`)
  if (timer === undefined) {
    const tell = `${who(holder)} should start a timer, but waits for another server to confirm. None does.`
    sketch.mark(turn, 'starts no timer: rule off', { mistake: 'waitForConfirmation', tell })
    sketch.wait(holder, turn, until)
    return sketch.mark(until, 'no verdict', {
      on: holder,
      tell: `${who(holder)} has no timer, and has not declared ${who(node)} dead.`,
      shows: [valueRow('confirmations', 0, 'decides'), valueRow('timer', 'none', 'lacks')],
    })
  }
  // An ack that came too late ends the answer, and keeps it to scale.
  const lateAck = trace.firstTrip('Ack', { from: node, to: holder, fate: 'arrived', arrivedAfter: turn })
  if (!heard && world.status(node) === 'up' && lateAck) return
  const left = sketch.between(until, { ...until, at: Math.max(until.at, timer.dueAt) })
  sketch.wait(holder, turn, until, 'waits for a refutation')
  sketch.mark(until, `${left} left`, {
    on: holder,
    tell: `No refutation has come, and ${who(holder)}’s timer for ${who(node)} has ${left} left.`,
  })
}
