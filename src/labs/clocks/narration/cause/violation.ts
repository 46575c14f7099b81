import { type Event, formatDuration, type Noted, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import { type Version, versionId, versionsOf } from '../../protocol/conflicts.ts'
import { compareVectors } from '../../protocol/logical-clocks.ts'
import type { Clocks } from '../../types.ts'
import { dialOf, storedBy, watchAhead } from '../../view-model/observe.ts'
import { timeOfDay } from '../../view-model/times.ts'
import { roughly } from '../labels.ts'
import { drawCommitOrder } from './commit-wait.ts'
import { drawFarStamp } from './letters.ts'
import {
  type Asked,
  type Counted,
  countedAs,
  countedIn,
  drawClockFault,
  drawLetters,
  lettersBetween,
  readingsAt,
  vectorRows,
} from './parts.ts'
import { decidedAs, drawOverruled, drawPlan } from './plans.ts'
import { drawExchange, drawUpdate } from './time.ts'

/** The step at which a planted mistake has broken a rule. */
export function drawViolation(asked: Asked, event: Event<Clocks>): unknown {
  const { trace, sketch, violation } = asked
  const { monitor, nodes = [] } = violation ?? {}
  if (event.type === 'completed' && event.outcome.type === 'decided') {
    const { version } = event.outcome
    const decided = decidedAs(asked, versionId(version))
    const tell = `${version.value} is confirmed too, but ranks before the older write.`
    return decided && drawCommitOrder(asked, decided) && sketch.mark(event, 'confirmed', { tell })
  }
  if (event.type !== 'noted') return undefined
  const { note } = event
  switch (note.type) {
    case 'sampled':
      sketch.ask(`Why is the true time outside ${who(event.process)}’s error bound?`)
      return drawExchange(asked, { ...event, note })
    case 'corrected':
      return drawUpdate(asked, { ...event, note })
    case 'answered':
      return drawDuration(asked, { ...event, note })
    default:
  }
  const counted = countedIn(trace).find(({ seq }) => seq === event.seq)
  if (counted === undefined) return undefined
  if (monitor === 'Stamps Stay Near') return drawFarStamp(asked, counted)
  if (monitor === 'Exact Order') return drawFalseOrder(asked, counted, nodes[0] ?? '')
  if (monitor === 'Stamps Rise' || nodes.every((id) => id === event.process && monitor === 'Clock Condition'))
    return drawRestart(asked, counted)
  if (monitor === 'Clock Condition') return drawLowNumber(asked, counted)
  const dropped = trace.firstNote('overruled', { sameStepAs: event })
  return dropped ? drawOverruled(asked, dropped) : drawFalseMerge(asked, counted, nodes[1] ?? '')
}

/** A friend counts from 0 again after a crash. */
function drawRestart(asked: Asked, event: Counted): void {
  const { trace, sketch } = asked
  const id = event.process
  const started = trace.lastEvent('started', { process: id, before: event })
  const crash = trace.lastEvent('crashed', { process: id, before: event })
  const saved = started && storedBy(trace.worldBefore(started), id)
  const before = saved && countedAs(trace, `${id}#${saved.events}`)
  const now = readingsAt(trace, event)
  if (!started || !saved || !now || !trace.world.config.mistakes.forgottenStamps) return
  sketch.ask(`Why do ${who(id)}’s stamps go back?`)
  sketch.mark(before, `number ${saved.lamport}`, { tell: `${who(id)} gives an event the number ${saved.lamport}.` })
  sketch.fault(crash)
  const tell = `${who(id)} should read its clocks from disk, but that rule is off.`
  sketch.mark(started, 'counts from 0: rule off', { mistake: 'forgottenStamps', tell })
  sketch.arrow(trace.broughtBy(event), event.note.type === 'heard' ? 'letter' : 'request')
  sketch.mark(event, `number ${now.lamport}`, {
    tell: `Its next event gets the number ${now.lamport}${now.lamport > saved.lamport ? ', but a lower hybrid stamp' : ''}.`,
    shows: [valueRow('before', saved.lamport), valueRow('after', now.lamport, 'decides')],
  })
}

/** A reader ignores the Lamport number in a letter. */
function drawLowNumber(asked: Asked, event: Counted): void {
  const { trace, sketch } = asked
  const letter = trace.broughtBy(event)
  const own = readingsAt(trace, event)?.lamport
  if (letter?.message.type !== 'Note' || own === undefined) return
  const { lamport, number } = letter.message
  const told = countedAs(trace, `${letter.from}#${number}`)
  sketch.ask(`Why does ${who(event.process)}’s Lamport number not rise above the letter’s?`)
  sketch.mark(told, `number ${lamport}`, {
    tell: `${who(letter.from)} sends a letter with the Lamport number ${lamport}.`,
  })
  sketch.arrow(letter, `number ${lamport}`)
  sketch.mark(event, 'ignores it: rule off', {
    mistake: 'hearingOnlyTicks',
    tell: `${who(event.process)} should jump to ${lamport + 1}, but that rule is off. It counts on to ${own}.`,
    shows: [valueRow('sent at', lamport), valueRow('read at', own, 'decides')],
  })
}

/** The third friend counts under the name of the second. */
function drawSharedName({ trace, sketch }: Asked, before: Event<Clocks>): void {
  const [, second = '', third] = trace.world.ids('server')
  const own = countedIn(trace).findLast(({ process, seq }) => process === third && seq <= before.seq)
  if (!own || !trace.world.config.mistakes.sharedName) return
  const tell = `${who(own.process)} should count under its own name, but raises ${who(second)}’s entry.`
  sketch.mark(own, `counts as ${who(second)}`, { mistake: 'sharedName', tell })
}

/** Each friend's latest events that the monitor compares. */
const COMPARED = 3

/** Two events whose vectors contradict the letters between them. */
function drawFalseOrder(asked: Asked, event: Counted, friend: ProcessId): void {
  const { trace, sketch } = asked
  const vector = readingsAt(trace, event)?.vector ?? {}
  const earlier = countedIn(trace).filter(({ process, seq }) => process === friend && seq < event.seq)
  for (const other of earlier.slice(-COMPARED)) {
    const theirs = readingsAt(trace, other)?.vector ?? {}
    const letters = lettersBetween(trace, other, event)
    if (compareVectors(theirs, vector) === (letters ? 'before' : 'concurrent')) continue
    sketch.ask(`Why do the vectors order an event of ${who(friend)} and one of ${who(event.process)} wrongly?`)
    sketch.mark(other, 'an event', { tell: `${who(friend)} counts an event.` })
    drawLetters(asked, letters)
    drawSharedName(asked, event)
    const truth = letters ? 'Letters lead from one event to the other' : 'No letter leads from one event to the other'
    const shows = vectorRows(trace, [
      [who(friend), theirs],
      [who(event.process), vector],
    ])
    return sketch.mark(event, letters ? 'knows of it' : 'knows nothing of it', {
      tell: `${truth}, but the vectors say otherwise.`,
      shows,
    })
  }
}

/** A friend drops a plan for one that did not follow it, or keeps a plan beside its descendant. */
function drawFalseMerge(asked: Asked, event: Counted, writer: ProcessId): void {
  const { trace, sketch } = asked
  if (event.note.type === 'told') return
  const heldIn = (world: typeof trace.world) =>
    versionsOf(storedBy(world, event.process)?.notes ?? {}, (event.note as { key: string }).key)
  const letter = trace.broughtBy(event)?.message
  const kept = heldIn(trace.worldAfter(event))
  const all = [...heldIn(trace.worldBefore(event)), ...(letter?.type === 'Note' ? letter.versions : []), ...kept]
  const follows = (later: Version, earlier: Version) => {
    const [a, b] = [earlier, later].map((one) => decidedAs(asked, versionId(one)))
    return a && b && a.seq < b.seq && lettersBetween(trace, a, b) !== null
  }
  const isKept = (plan: Version) => kept.some((one) => versionId(one) === versionId(plan))
  const isFalse = ([old, rival]: readonly [Version, Version]) =>
    isKept(old) ? rival.writer === writer && follows(rival, old) : old.writer === writer && !follows(rival, old)
  const [old, rival] = all.flatMap((one) => kept.map((other) => [one, other] as const)).find(isFalse) ?? []
  const [first, second] = [old, rival].map((plan) => plan && drawPlan(asked, plan, event))
  if (!old || !rival || !first || !second) return
  sketch.ask(
    `Why does ${who(event.process)} ${isKept(old) ? `keep ${old.value} beside` : `drop ${old.value} for`} ${rival.value}?`,
  )
  drawLetters(asked, lettersBetween(trace, first, second))
  sketch.mark(first, `proposes ${old.value}`, { tell: `${who(old.writer)} proposes ${old.value}.` })
  const proposes = `${who(rival.writer)} proposes ${rival.value}, ${isKept(old) ? 'knowing' : 'without knowing'} ${old.value}.`
  if (trace.world.config.mistakes.prunedVectors) {
    const tell = `${proposes} Its vector should record all that it follows, but vectors are cut to two entries.`
    sketch.mark(second, 'vector cut short', { mistake: 'prunedVectors', tell })
  } else sketch.mark(second, `proposes ${rival.value}`, { tell: proposes })
  drawSharedName(asked, first.seq > second.seq ? first : second)
  sketch.mark(event, isKept(old) ? 'keeps both' : `drops ${old.value}`, {
    tell: `By their vectors, ${isKept(old) ? 'the two are concurrent' : `${rival.value} covers ${old.value}`}.`,
    shows: vectorRows(trace, [
      [old.value, old.vector],
      [rival.value, rival.vector],
    ]),
  })
}

/** A friend times a letter by the time of day, which is set back meanwhile. */
function drawDuration(asked: Asked, event: Noted<Clocks, 'answered'>): void {
  const { trace, sketch } = asked
  const id = event.process
  const answer = trace.broughtBy(event)
  const number = answer?.message.type === 'Heard' ? answer.message.number : undefined
  const told = countedAs(trace, `${id}#${number}`)
  if (!answer || !told) return
  const timeAt = (one: Event<Clocks>) => timeOfDay(one.at + watchAhead(trace.worldAfter(one), id), dialOf(trace.world))
  sketch.ask(`Why does ${who(id)} measure a negative time?`)
  sketch.mark(told, `sends at ${timeAt(told)}`, { tell: `${who(id)} sends a letter, and notes the time of day.` })
  drawLetters(asked, [trace.firstTrip('Note', { from: id, message: { number } })])
  sketch.arrow(answer, 'heard')
  const corrected = trace.lastNote('corrected', { process: id, after: told, before: event })
  if (!drawClockFault(asked, [id], event, told.seq) && corrected)
    sketch.mark(corrected, 'clock set back', { tell: 'NTP sets the clock back.' })
  sketch.mark(event, `−${formatDuration(roughly(-event.note.took))}: wrong clock`, {
    mistake: 'wallDurations',
    tell: `${who(id)} should measure by a clock that never goes back, but subtracts two times of day.`,
    shows: [valueRow('sent at', timeAt(told)), valueRow('answered at', timeAt(event), 'decides')],
  })
}
