import { who } from '../../../base/names.ts'
import type { AnyFact } from '../../../features/cause/reasons.ts'
import { names, verb } from '../../../features/narration/list-of.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { arrowOf, arrowsOf, isLost } from './arrows.ts'
import type { Claims } from './claims.ts'
import { followDecision, followTurn, mistakeSteps } from './decisions.ts'
import { commandBehind, cutDuring, faultStep, obstacleAt, stopDuring, toProcess } from './faults.ts'
import { type AnyTrip, endOf, type Turn } from './interval.ts'
import { draw, follow, type Found, type Spot, type Task } from './task.ts'

/* The rules for a fact that a server has, and for one that it lacks. */

type FactTask = Extract<Task, { on: ProcessId }>

/** Searches of a large cluster look at this many servers that have a fact. */
const MOST_HOLDERS = 12
const MOST_NAMED = 3

/** The messages by which a fact reached a server, in the order of time, and the turn in which it arose. */
export function wayOf(claims: Claims, fact: AnyFact, gained: Turn): { hops: AnyTrip[]; origin: Turn | null } {
  const hops: AnyTrip[] = []
  for (let turn: Turn | null = gained; ;) {
    const trip = turn && claims.record.tripTo(turn.trigger)
    if (turn === null || trip === null || fact.isIn?.(trip.message) !== true) return { hops, origin: turn }
    hops.unshift(trip)
    turn = claims.lastChange(trip.from, fact, trip.sent.seq, 'gained')
  }
}

/** The event that wrote a fact, and the messages that brought it. */
export function* explainHas(claims: Claims, { fact, on, seq, asker }: FactTask): Generator<Found> {
  const gained = claims.lastChange(on, fact, seq, 'gained')
  yield draw(0, { bar: { fact } })
  if (gained === null) return
  const { hops, origin } = wayOf(claims, fact, gained)
  const [first] = hops
  const last = hops.at(-1)
  if (first === undefined || last === undefined) {
    if (gained !== asker.turn) yield* followTurn(claims, 0, gained, fact)
    if (fact.needs) yield follow(1, { type: 'has', fact: fact.needs, on, seq, asker })
    return
  }
  const source = claims.isClient(first.from) ? hops.slice(1) : hops
  const relays = source.slice(1).map(({ from }) => from)
  const through = relays.length > MOST_NAMED ? `${relays.length} servers` : names(relays)
  const tell =
    relays.length > 0
      ? `${who(source[0]?.from ?? '')} sends ${fact.name}, and ${through} ${relays[1] ? 'pass' : 'passes'} it on.`
      : `${who(on)} gets ${fact.name} from ${who(last.from)}.`
  const step = relays.length > 0 ? { event: last.sent, on: last.from } : { event: gained.trigger, on }
  const isTold = relays.length > 0 || gained !== asker.turn
  const steps = isTold ? [{ kind: 'detail', ...step, label: '', tell } as const] : []
  yield draw(0, { arrows: [arrowOf(claims, last, fact)], steps })
  for (const [i, hop] of hops.toReversed().entries())
    yield draw(1 + i / hops.length, { arrows: [arrowOf(claims, hop, fact)] })
  yield* delayOf(claims, fact, hops)
  const decision = gained === asker.turn ? undefined : claims.making(gained, fact)
  if (decision?.claim.card) yield followDecision(0.3, decision)
  yield* returnOf(claims, fact, gained, first.from)
  if (origin === null) yield follow(0.5, { type: 'sent', trip: first })
  else yield* followTurn(claims, 0.5, origin, fact)
}

/** A fact that came back: how it did, and what had kept its source away when the server gave it up. */
function* returnOf(claims: Claims, fact: AnyFact, gained: Turn, source: ProcessId): Generator<Found> {
  const lost = claims.lastChange(gained.process, fact, gained.trigger.seq - 1, 'lost')
  if (lost === null || lost.trigger.type === 'started') return
  const decision = claims.making(gained, fact)
  if (decision) yield followDecision(0, decision, true)
  const obstacle = obstacleAt(claims.record, source, gained.process, lost.trigger.seq)
  yield* faultStep(0, [obstacle], { near: source })
}

/** The first hop that a cut or a stop had blocked since the fact arose. */
function* delayOf(claims: Claims, fact: AnyFact, hops: readonly AnyTrip[]): Generator<Found> {
  const { record } = claims
  const born = hops[0] && (claims.lastChange(hops[0].from, fact, hops[0].sent.seq, 'gained')?.trigger.seq ?? 0)
  for (const hop of born ? hops : []) {
    const { from, to, sent } = hop
    const cut = cutDuring(record, from, to, born ?? 0, sent.seq)
    const spell = cut ?? stopDuring(record, to, born ?? 0, hop.arrival)
    if (!spell?.ended) continue
    const more = cut ? `Then ${fact.name} crosses from ${who(from)} to ${who(to)}.` : ''
    yield draw(0.2, { arrows: [arrowOf(claims, hop, fact)] })
    yield* faultStep(0.6, [spell.begun], { near: to })
    yield* faultStep(0.7, [spell.ended], { near: to, more })
    return
  }
}

/** How a server lost a fact, or why it never got it. */
export function* explainLacks(claims: Claims, task: FactTask): Generator<Found> {
  const { record } = claims
  const { fact, on, asker } = task
  const crash = stopDuring(record, on, task.seq, task.seq)?.begun
  const hasIt = claims.holds(on, fact, task.seq)
  if (hasIt && crash?.command.type === 'crash') return yield* lostInCrash(claims, task, crash.seq)
  const seq = hasIt ? (claims.lastChange(on, fact, task.seq, 'gained')?.trigger.seq ?? 0) - 1 : task.seq
  const lost = seq > 0 ? claims.lastChange(on, fact, seq, 'lost') : null
  if (seq <= 0 || (task.type === 'lost' && lost === null)) return
  const { needs } = fact
  if (needs && !claims.holds(on, needs, seq)) return yield follow(0, { ...task, fact: needs, seq })
  yield draw(0, { bar: { fact, lacking: on } })
  if (lost === null) return yield* neverCame(claims, { ...task, seq }, 0)
  if (lost.trigger.type === 'started') yield* [...lostInRestart(claims, fact, lost), ...mistakeSteps(claims, lost)]
  else yield* followTurn(claims, 0, lost, fact)
  yield follow(1.5, { type: 'has', fact, on, seq: lost.trigger.seq - 1, asker })
  if (lost.trigger.type === 'started') yield* neverCame(claims, { ...task, seq }, endOf(lost))
}

function* lostInCrash(claims: Claims, { fact, on, seq, asker }: FactTask, crashed: number): Generator<Found> {
  const { record } = claims
  const wipe = record.lastCommand(seq, toProcess(on, 'wipe'))
  const crash = commandBehind(record, record.event(crashed))
  const commands = wipe && wipe.seq > crashed ? [crash, wipe] : [crash]
  const onDisk = commands[1] ? `That erases ${fact.name} there.` : `That puts ${fact.name} out of reach.`
  const more = fact.isDurable ? onDisk : `That erases ${fact.name}, which was only in memory.`
  yield* faultStep(0, commands, { near: on, more })
  yield follow(1, { type: 'has', fact, on, seq, asker })
}

/** The rule for a restart: what was on disk, and what only in memory. */
function* lostInRestart({ record }: Claims, fact: AnyFact, { process: on, trigger }: Turn): Generator<Found> {
  const crash = record.lastCommand(trigger.seq, toProcess(on, 'crash'))
  const after = (one: typeof crash) => (one && one.seq > (crash?.seq ?? 0) ? one : null)
  const wipe = after(record.lastCommand(trigger.seq, toProcess(on, 'wipe')))
  const lie = record.lastCommand(trigger.seq, (one) => one.type === 'disk' && (one.process ?? on) === on)
  const isLie = lie?.command.type === 'disk' && lie.command.lying === true
  const onDisk = wipe ? 'its disk was wiped' : isLie ? 'its disk had lied' : 'its disk did not have it'
  const why = fact.isDurable ? onDisk : 'it was only in memory'
  const tell = `${who(on)} restarts without ${fact.name}: ${why}.`
  const label = fact.isDurable ? 'not on its disk' : 'memory is empty'
  yield draw(0, { steps: [{ kind: 'cause', event: trigger, on, label, tell, isFirst: true, isTurningPoint: true }] })
  yield* faultStep(0.1, fact.isDurable ? [isLie ? lie : null, crash, wipe] : [crash], { near: on })
}

/** The servers that have a fact at an event, each with the event at which it got it. */
function holdersOf(claims: Claims, fact: AnyFact, seq: number): { id: ProcessId; since: number }[] {
  const world = claims.record.worldAfter({ seq })
  const holds = (id: ProcessId) => {
    const state = world.state(id)
    return state === null ? claims.holds(id, fact, seq) : fact.holds(state)
  }
  const holders = world.ids('server').filter(holds).slice(0, MOST_HOLDERS)
  return holders
    .map((id) => ({ id, since: claims.lastChange(id, fact, seq, 'gained')?.trigger.seq ?? 0 }))
    .toSorted((a, b) => a.since - b.since)
}

/** The messages that would have brought a fact after the event `since`: lost, late or refused. */
function* neverCame(claims: Claims, task: FactTask, since: number): Generator<Found> {
  const { record } = claims
  const { fact, on, seq, asker } = task
  if (fact.isIn === undefined) return
  const holders = holdersOf(claims, fact, seq)
  const from = Math.max(since, holders[0]?.since ?? 0)
  const carriers = record.trips(from, seq, ({ to, message }) => to === on && fact.isIn?.(message) === true)
  // The message that ran the asker's own handler was not too late for it.
  const absent = carriers.filter(({ arrival, end }) => arrival > seq && end !== asker.turn?.trigger)
  const missed = absent.filter(({ fate }) => fate === absent[0]?.fate)
  const refused = carriers.findLast(({ arrival }) => arrival <= seq)
  const refusal = refused?.end && record.turnOf(refused.end)
  const decision = refusal && refusal !== asker.turn ? claims.of(refusal).at(-1) : undefined
  const cost = since > 0 ? 1 : 0
  if (decision) yield followDecision(cost + Number(missed.some(isLost)), decision)
  if (missed[0]) {
    yield follow(cost, { type: 'missed', trips: missed, seq, fact })
    yield follow(cost + 1.5, { type: 'has', fact, on: missed[0].from, seq: missed[0].sent.seq, asker })
  } else if (!decision && holders[0]) yield* neverSent(claims, task, holders, from)
}

/** Nobody has sent a fact. Its holders may be stranded, or the server may have been away. */
function* neverSent(
  claims: Claims,
  { fact, on, seq, asker }: FactTask,
  holders: readonly { id: ProcessId }[],
  from: number,
): Generator<Found> {
  const { record } = claims
  const ids = holders.map(({ id }) => id)
  const stops = ids.map((id) => stopDuring(record, id, seq, seq)?.begun)
  const spells = ids.map((id) => cutDuring(record, id, on, from, seq))
  const spell = spells.find(Boolean) ?? stopDuring(record, on, from, seq)
  yield follow(1, { type: 'has', fact, on: ids[0] ?? on, seq, asker })
  if (stops.every(Boolean))
    return yield* faultStep(0, stops, { near: on, more: `Only ${verb(ids, 'has', 'have')} ${fact.name}.` })
  const isAsked = on === asker.on && (asker.turn === null || asker.turn.trigger.type === 'acted')
  if (isAsked) yield remark(asker, `Nobody has sent ${fact.name} to ${who(on)} so far.`)
  if (!spell || (spell.ended && spell.ended.seq < from)) return
  yield* faultStep(0, [spell.begun], { near: on })
  const blocked = record
    .trips(from, seq, ({ message }) => fact.isIn?.(message) === true)
    .filter((trip) => trip.fate === 'cut' && commandBehind(record, trip.end) === spell.begun)
  if (blocked[0]) yield follow(0.3, { type: 'missed', trips: blocked.slice(0, 1), seq, fact })
  for (const arrow of arrowsOf(claims, blocked, fact).slice(1, 3)) yield draw(2.5, { arrows: [arrow] })
}

/** Adds a sentence to a claim's step. */
const remark = ({ event, on }: Spot, tell: string): Found =>
  draw(0, { steps: [{ kind: 'detail', event, on, label: '', tell, isRemark: true }] })

/** The faults that keep these servers away from a claim's own. */
export function* explainAway({ record }: Claims, cost: number, of: readonly ProcessId[], spot: Spot): Generator<Found> {
  const commands = of.map((id) => obstacleAt(record, id, spot.on, spot.seq))
  yield* faultStep(cost, commands, { near: of[0] ?? spot.on })
}
