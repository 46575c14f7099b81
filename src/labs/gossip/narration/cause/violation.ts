import { type Event, isNote, plural, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import { updateText } from '../../protocol/messages.ts'
import { valueIn } from '../../protocol/stamps.ts'
import { retransmitLimit } from '../../protocol/timing.ts'
import type { Gossip } from '../../types.ts'
import { facts } from '../payload.ts'
import {
  drawNoRefutation,
  drawSuspicion,
  drawVerdict,
  firstVerdict,
  lastVerdict,
  probeThatBegan,
} from './accusation.ts'
import {
  type Asked,
  beliefsAbout,
  BLUE,
  lastTurn,
  PINK,
  rowIn,
  rowOf,
  takenAt,
  type Turn,
  turnsAbout,
} from './parts.ts'
import { drawFailedProbe, ownPings } from './probe.ts'

/** The step at which a planted mistake has broken a rule. */
export function drawViolation(
  asked: Asked,
  event: Event<Gossip>,
  { monitor, nodes }: NonNullable<Asked['violation']>,
): void {
  const { trace, sketch, until } = asked
  const [id = '', node = ''] = nodes
  const turn = lastTurn(trace, id, node, until)
  switch (monitor) {
    case 'The accused refutes': {
      const trip = trace.broughtBy(event)
      const failed = trip && probeThatBegan(trace, lastTurn(trace, trip.from, id, trip.sent))
      sketch.ask(`Why does ${who(id)} not refute the accusation?`)
      if (failed) drawFailedProbe(asked, failed, 'ping')
      return trip ? drawNoRefutation(asked, trip) : undefined
    }
    case 'Suspicion only after asking others':
      if (!isNote(event, 'probeFailed')) return
      sketch.ask(`Why does ${who(id)} suspect ${who(node)} after one ping?`)
      return drawFailedProbe(asked, event, 'brief')
    case 'Own incarnation':
      return void drawRaise(asked, event, id, node)
    case 'Incarnations never go back':
      return void drawOldNews(asked, event, id, node)
    case 'Push/pull only suspects':
      return void (turn && drawPushPullKill(asked, turn))
    case 'Bounded retelling':
      return drawRetelling(asked, id)
    case 'Probed within 2n − 1 probes':
      return drawPassedOver(asked, id, node)
    case 'Strong completeness':
      if (turn?.note.standing !== 'suspect') return drawPassedOver(asked, id, node)
      sketch.ask(`Why has ${who(id)} not declared ${who(node)} dead?`)
      return drawSuspicion(asked, turn)
    default:
  }
}

/** A server takes a lower incarnation than it has. False if it does not. */
export function drawOldNews(asked: Asked, event: Event<Gossip>, holder: ProcessId, node: ProcessId): boolean {
  const { trace, sketch, world } = asked
  if (!world.configOf(holder).mistakes.believeOldNews) return false
  const old = takenAt(trace, event, node).find(({ incarnation, row }) => row && incarnation < row.incarnation)
  if (!old?.row) return false
  const { incarnation, row } = old
  const trip = trace.broughtBy(event)
  const heard = trace.trips([], { to: holder, arrivedBefore: event })
  const newer = heard.find(({ message }) => rowIn(message, node)?.incarnation === row.incarnation)
  sketch.ask(`Why does ${who(holder)} go back to incarnation ${incarnation} of ${who(node)}?`)
  sketch.arrow(newer, `${who(node)}: inc. ${row.incarnation}`, { hue: BLUE })
  sketch.mark(newer?.end, '', { tell: `${who(holder)} hears of incarnation ${row.incarnation} of ${who(node)}.` })
  sketch.arrow(trip, `${who(node)}: inc. ${incarnation}`, { verdict: 'broken' })
  sketch.mark(event, 'takes the lower: rule off', {
    mistake: 'believeOldNews',
    tell: `Older news arrives. ${who(holder)} should ignore incarnation ${incarnation}, but that rule is off.`,
    shows: [rowOf('had', row, 'struck'), rowOf('takes', { standing: 'alive', incarnation }, 'decides')],
  })
  return true
}

/** A prober raises the incarnation of a suspect. False if `holder` has no such incarnation. */
export function drawRaise(asked: Asked, event: Event<Gossip>, holder: ProcessId, node: ProcessId): boolean {
  const { trace, sketch, world, until } = asked
  const incarnation = trace.worldAfter(event).state(holder)?.members.get(node)?.incarnation
  const turns = turnsAbout(trace, node, until)
  const raise = turns.find(({ note }) => note.standing === 'alive' && note.incarnation === incarnation)
  if (!world.configOf(holder).mistakes.raiseOthers || !raise || incarnation === undefined) return false
  const own = trace.worldAfter(raise).state(node)?.incarnation ?? 0
  if (own >= incarnation) return false
  const suspicion = turns.findLast(({ process, seq }) => process === raise.process && seq < raise.seq)
  const failed = probeThatBegan(trace, suspicion)
  sketch.ask(`Why does ${who(holder)} hold ${who(node)} in incarnation ${incarnation}?`)
  sketch.show(node)
  if (failed) drawFailedProbe(asked, failed, 'ping')
  sketch.arrow(trace.broughtBy(raise), 'ack')
  sketch.mark(raise, 'raises it: rule off', {
    mistake: 'raiseOthers',
    tell: `${who(raise.process)} gets an ack, and raises the suspect’s incarnation. Only ${who(node)} itself may do that.`,
    shows: [
      ...(own > 0 ? [valueRow(`${who(node)} is at`, `inc. ${own}`)] : []),
      valueRow(`${who(raise.process)} says`, `inc. ${incarnation}`, 'decides'),
    ],
  })
  if (trace.isSameStep(raise, event)) return true
  sketch.arrow(trace.broughtBy(event), `alive, inc. ${incarnation}`)
  sketch.mark(event, 'believes it', { tell: `${who(holder)} hears that number, and believes it.` })
  return true
}

/** A server believes a death that it reads in a member list. False if this one came another way. */
export function drawPushPullKill(asked: Asked, turn: Turn): boolean {
  const { trace, sketch } = asked
  const { node, incarnation } = turn.note
  const list = trace.broughtBy(turn)
  if (list?.message.type !== 'PushPull') return false
  const declared = lastVerdict(trace, node, list.sent)
  sketch.ask(`Why does ${who(turn.process)} believe ${who(node)} dead at once?`)
  sketch.bars(beliefsAbout(node))
  if (declared) drawVerdict(asked, firstVerdict(trace, declared), 'ping')
  sketch.arrow(list, `list: ${who(node)} is dead`, { hue: PINK })
  sketch.mark(turn, 'believes it: rule off', {
    mistake: 'pushPullKills',
    tell: `${who(turn.process)} reads that in a member list. It should only suspect ${who(node)}, but that rule is off.`,
    shows: [
      rowOf('takes', { standing: 'dead', incarnation }),
      rowOf('should take', { standing: 'suspect', incarnation }, 'lacks'),
    ],
  })
  return true
}

function drawRetelling({ trace, sketch, world, until }: Asked, id: ProcessId): void {
  const state = world.state(id)
  const [most] = [...(state?.news.items ?? []), ...(state?.events.items ?? [])].toSorted((a, b) => b.times - a.times)
  if (!state || !most) return
  const limit = retransmitLimit(world.configOf(id).retransmitMult, state.members.slots)
  const text = updateText(most.update)
  const word = `“${valueIn(text)}”`
  const sent = trace.trips([], { from: id, sentUntil: until })
  const copies = sent.filter(({ message }) => facts(message)?.some((one) => updateText(one) === text))
  sketch.ask(`Why does ${who(id)} keep repeating ${word}?`)
  sketch.arrow(copies.at(-most.times), 'copy 1', { hue: BLUE })
  if (most.times > 2) sketch.arrow(copies.at(-2), `copy ${most.times - 1}`, { hue: BLUE })
  sketch.arrow(copies.at(-1), `copy ${most.times}`, { verdict: 'broken' })
  sketch.mark(until, 'goes on: rule off', {
    on: id,
    mistake: 'noRetransmitLimit',
    tell: `${who(id)} should stop after ${plural(limit, 'copy', 'copies')} of ${word}, but that rule is off.`,
    shows: [valueRow('copies sent', most.times, 'decides'), valueRow('limit', limit)],
  })
}

/** A server that picks its targets at random passes one over. */
function drawPassedOver({ trace, sketch, world, until }: Asked, id: ProcessId, node: ProcessId): void {
  if (!world.configOf(id).mistakes.probeAtRandom) return
  const pings = ownPings(trace, { from: id, sentUntil: until })
  const last = pings.findLastIndex(({ to }) => to === node)
  const later = pings.slice(last + 1)
  const byTarget = [...new Set(later.map(({ to }) => to))]
    .map((target) => [target, later.filter(({ to }) => to === target)] as const)
    .toSorted((a, b) => b[1].length - a[1].length)
  sketch.ask(`Why does ${who(id)} not probe ${who(node)} in time?`)
  sketch.show(id, node)
  sketch.arrow(pings[last], 'ping')
  for (const [, some] of byTarget.slice(0, 3)) sketch.arrow(some, 'ping')
  sketch.mark(until, 'picks at random: rule off', {
    on: id,
    mistake: 'probeAtRandom',
    tell: `${who(id)} should probe all members in turn, but picks each target at random. Chance keeps passing over ${who(node)}.`,
    shows: [
      ...byTarget.slice(0, 3).map(([to, some]) => valueRow(`pings to ${who(to)}`, some.length)),
      valueRow(`pings to ${who(node)}`, 0, 'decides'),
    ],
  })
}
