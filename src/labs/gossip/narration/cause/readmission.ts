import { type ProcessId, type Trace, type Trip, who } from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { type Asked, BLUE, drawHops, lastTurn, othersAbout, type Turn } from './parts.ts'
import { callLabel, drawReturn } from './refutation.ts'

/** When its server dropped the member that it adds again with this turn. Undefined if it has not. */
export function forgettingBefore(trace: Trace<Gossip>, { process, note, seq }: Turn) {
  if (note.before !== 'unknown' || note.standing !== 'alive') return undefined
  return trace.notes('forgets', { process, before: seq }).findLast((one) => one.note.nodes.includes(note.node))
}

/** The turns by which a forgotten member came back to this server's list, from the first. */
function turnsTo(trace: Trace<Gossip>, turn: Turn): Turn[] {
  const trip = trace.broughtBy(turn)
  const earlier = trip && lastTurn(trace, trip.from, turn.note.node, trip.sent)
  return earlier && forgettingBefore(trace, earlier) ? [...turnsTo(trace, earlier), turn] : [turn]
}

const HOW: Record<ReturnType<typeof callLabel>, (to: ProcessId) => string> = {
  reconnect: (to) => `calls ${who(to)}, which it had lost`,
  'may I join?': (to) => `joins through ${who(to)}`,
  'my list': (to) => `still believes ${who(to)} alive, and picks it for its regular exchange of member lists`,
}

/** How a server that had forgotten a member has learned of it again. False if it had not forgotten it. */
export function drawReadmission(asked: Asked, turn: Turn): boolean {
  const { trace, sketch } = asked
  const { node } = turn.note
  const turns = turnsTo(trace, turn)
  const [first = turn] = turns
  const forgets = forgettingBefore(trace, first)
  const trip = trace.broughtBy(first)
  if (!forgets || !trip) return false
  sketch.ask(`Why does ${who(turn.process)} believe ${who(node)} alive again?`)
  sketch.bars(othersAbout(node))
  sketch.show(node, first.process, turn.process)
  sketch.mark(forgets, `forgets ${who(node)}`, {
    tell: `${who(first.process)} believes ${who(node)} dead, and drops it from its list.`,
  })
  const isList = trip.message.type === 'PushPull'
  const call = trip.message.type === 'PushPull' && trip.message.reply ? trace.broughtBy(trip.sent) : trip
  if (isList && call) {
    sketch.mark(call.sent, '', { tell: `${who(call.from)} ${HOW[callLabel(trace, call)](call.to)}.` })
    if (call !== trip) sketch.arrow(call, callLabel(trace, call))
  }
  sketch.arrow(trip, `${isList ? 'list: ' : ''}${who(node)} is alive`, { hue: BLUE })
  sketch.mark(first, `adds ${who(node)}`, {
    verdict: first === turn ? 'fine' : null,
    tell: `${who(first.process)} has no row that says otherwise, so it adds ${who(node)} as alive.`,
  })
  if (first === turn) return true
  const path = turns.slice(1).flatMap((one): Trip<Gossip> | [] => trace.broughtBy(one) ?? [])
  drawHops(asked, path, path.slice(-2), () => `${who(node)} is alive`)
  drawReturn(asked, turn)
  return true
}
