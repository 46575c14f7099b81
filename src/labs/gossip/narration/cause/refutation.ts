import { type Event, type Noted, type ProcessId, type Trace, type Trip, who } from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { drawVerdict, firstVerdict, lastVerdict, probeThatBegan } from './accusation.ts'
import { drawStop } from './faults.ts'
import {
  type Asked,
  beliefsAbout,
  BLUE,
  drawHops,
  lastStart,
  PINK,
  rowOf,
  softened,
  takenAt,
  type Turn,
  turnsAbout,
  wayOfWord,
} from './parts.ts'
import { drawFailedProbe } from './probe.ts'

export type Refuted = Noted<Gossip, 'refutes'>

export const lastRefutation = (trace: Trace<Gossip>, node: ProcessId, before: Event<Gossip>): Refuted | undefined =>
  trace.lastNote('refutes', { process: node, until: before })

/**
 * From the fault and the accusation to the refutation, and on to a server that takes the accusation back. That is
 * `back`, or else the accuser.
 */
export function drawRefutation(asked: Asked, refuted: Refuted, back?: Turn): void {
  const { trace, sketch, until } = asked
  const node = refuted.process
  const { incarnation } = refuted.note
  const returns = turnsAbout(trace, node, until).filter(
    ({ note, seq }) => seq > refuted.seq && note.standing === 'alive' && note.incarnation === incarnation,
  )
  sketch.bars(beliefsAbout(node))
  const { accuser, wasDead } = drawCharge(asked, refuted, back ?? returns.at(-1) ?? refuted)
  const started = lastStart(trace, node, refuted)
  if (started?.restarted && trace.worldBefore(refuted).state(node)?.tally.refutations === 0)
    sketch.mark(started, 'restarts')
  drawAnswer(asked, refuted)
  const isNear = (turn: Turn) => turn.process === accuser && wayOfWord(trace, turn, refuted).length <= 2
  const turn = back ?? returns.find(isNear) ?? returns.find(({ note }) => note.before === 'dead') ?? returns[0]
  if (turn === undefined) return sketch.ask(`Why must ${who(node)} say that it is alive?`)
  sketch.ask(
    back
      ? `Why does ${who(back.process)} believe ${who(node)} alive again?`
      : `Why is ${who(node)} ${wasDead ? 'alive again' : 'not declared dead'}?`,
  )
  const path = wayOfWord(trace, turn, refuted)
  drawHops(asked, path, path.slice(-2), () => `alive, inc. ${incarnation}`)
  drawReturn(asked, turn)
}

/** A server compares word of a higher incarnation with its row. */
export function drawReturn({ trace, sketch }: Asked, turn: Turn): void {
  const { node, incarnation } = turn.note
  const row = takenAt(trace, turn, node)[0]?.row
  const holder = who(turn.process)
  if (row === undefined)
    return sketch.mark(turn, `adds ${who(node)}`, { verdict: 'fine', tell: `${holder} adds ${who(node)} to its list.` })
  sketch.mark(turn, `${incarnation} beats ${row.incarnation}`, {
    verdict: 'fine',
    tell: `The higher incarnation wins, so ${holder} believes ${who(node)} alive again.`,
    shows: [rowOf('had', row, 'struck'), rowOf('hears', { standing: 'alive', incarnation }, 'decides')],
  })
}

/** The verdict, the suspicion or the earlier life that a refutation answers. */
function drawCharge(asked: Asked, refuted: Refuted, end: Event<Gossip>): { accuser?: ProcessId; wasDead: boolean } {
  const { trace } = asked
  const node = refuted.process
  const earlier = lastRefutation(trace, node, trace.event(refuted.seq - 1) ?? refuted)
  const last = lastVerdict(trace, node, end)
  const isAnswered = last && last.note.incarnation === refuted.note.incarnation - 1 && last.seq > (earlier?.seq ?? 0)
  if (isAnswered) {
    const declared = firstVerdict(trace, last)
    drawVerdict(asked, declared, 'ping')
    return { accuser: declared.process, wasDead: true }
  }
  const trip = trace.broughtBy(refuted)
  const told = turnsAbout(trace, node, trip?.sent ?? refuted).findLast(({ process }) => process === trip?.from)
  const failed = refuted.note.accused === 'alive' ? undefined : probeThatBegan(trace, told)
  if (failed) drawFailedProbe(asked, failed, 'ping')
  const started = lastStart(trace, node, refuted)
  if (!failed && started?.restarted) drawStop(asked, node, trace.event(trace.trigger(started).seq - 1) ?? started)
  return { ...(failed && { accuser: failed.process }), wasDead: failed === undefined }
}

/** The accused hears what is said about it, and raises its incarnation. */
function drawAnswer(asked: Asked, refuted: Refuted): void {
  const { trace, sketch } = asked
  const node = refuted.process
  const { accused, incarnation } = refuted.note
  const trip = trace.broughtBy(refuted)
  const isList = trip?.message.type === 'PushPull'
  const call = isList && trip ? trace.broughtBy(trip.sent) : null
  if (call) sketch.arrow(call, callLabel(trace, call))
  const word = accused === 'alive' ? `you were inc. ${incarnation - 1}` : `you are ${accused}`
  sketch.arrow(trip, isList && accused !== 'alive' ? 'my member list' : word, {
    hue: accused === 'alive' ? BLUE : PINK,
  })
  const source = trip ? ` from ${who(trip.from)}${isList ? '’s member list' : ''}` : ''
  const heard = accused === 'alive' ? 'of its earlier life' : `that it is ${accused}`
  const rule = trip && accused === 'suspect' ? softened(trip, node) : ''
  sketch.mark(refuted, `refutes: inc. ${incarnation}`, {
    tell: `${who(node)} learns${source} ${heard}, and refutes that with a higher incarnation number, ${incarnation}.${rule}`,
  })
}

/** Why a server sent its member list. */
export function callLabel(trace: Trace<Gossip>, { sent, message }: Trip<Gossip>) {
  if (trace.firstNote('reconnects', { sameStepAs: sent })) return 'reconnect'
  return message.type === 'PushPull' && message.join ? 'may I join?' : 'my list'
}
