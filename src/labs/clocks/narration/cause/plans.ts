import {
  castOf,
  type Event,
  isNote,
  type Noted,
  type ProcessId,
  type StateRow,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import { isLastWrite } from '../../protocol/config.ts'
import { type Decision, type Stamps, versionId, versionsOf } from '../../protocol/conflicts.ts'
import { compareVectors } from '../../protocol/logical-clocks.ts'
import type { Clocks } from '../../types.ts'
import { dialOf, hardwareAhead, storedBy } from '../../view-model/observe.ts'
import { errorText, stampOf } from '../../view-model/times.ts'
import {
  type Asked,
  countedAs,
  drawClockFault,
  drawHoldings,
  drawLetters,
  lettersBetween,
  readingsAt,
  vectorRows,
} from './parts.ts'

export type Decided = Noted<Clocks, 'decided'>

export function decidedAs({ trace }: Asked, id: string | undefined): Decided | undefined {
  const event = countedAs(trace, id)
  return isNote(event, 'decided') ? event : undefined
}

/** Draws the way of a plan to a friend, and returns its writing. */
export function drawPlan(asked: Asked, plan: Decision, { process, seq }: { process: ProcessId; seq: number }) {
  const { trace, sketch } = asked
  const isIt = (version: Decision) => versionId(version) === versionId(plan)
  const carriers = trace.trips('Note').filter(({ message, arrival }) => arrival < seq && message.versions.some(isIt))
  const decided = decidedAs(asked, versionId(plan))
  if (decided) drawHoldings(asked, decided.note.key)
  sketch.arrow(trace.way(carriers, plan.writer, process), plan.value, { hue: castOf(plan.writer).hue })
  return decided
}

/** Of two writers, the one whose clock was further off when it wrote. */
function drawSkew(asked: Asked, writes: readonly Decided[]): boolean {
  const errorOf = (one: Decided) => Math.abs(hardwareAhead(asked.trace.worldAfter(one), one.process))
  const [worst] = writes.toSorted((a, b) => errorOf(b) - errorOf(a))
  return worst !== undefined && errorOf(worst) > 0 && drawClockFault(asked, [worst.process], worst)
}

/** Last write wins drops a plan. */
export function drawOverruled(asked: Asked, dropped: Noted<Clocks, 'overruled'>): void {
  const { trace, sketch } = asked
  const { lost, by } = dropped.note
  const { config } = trace.world
  const dial = dialOf(trace.world)
  const stamp = ({ stamps }: { stamps: Stamps }) => stampOf(stamps, config.stamp, dial)
  const winner = drawPlan(asked, by, dropped)
  const loser = drawPlan(asked, lost, dropped)
  if (!winner || !loser) return
  const isLater = loser.seq > winner.seq
  const isSkewed = isLater && config.stamp !== 'lamport'
  const knew = compareVectors(lost.vector, by.vector) === 'after'
  if (isSkewed) drawSkew(asked, [winner, loser])
  const clockOf = (one: Decided) =>
    isSkewed ? ` That clock is ${errorText(hardwareAhead(trace.worldAfter(one), one.process), dial)}.` : ''
  sketch.ask(`Why is ${who(lost.writer)}’s ${isLater ? 'later ' : ''}${lost.value} lost?`)
  const written = `${who(by.writer)} writes ${by.value}, with the timestamp ${stamp(by)}.`
  sketch.mark(winner, `${by.value}, stamp ${stamp(by)}`, {
    tell: written + (config.sync === 'none' ? clockOf(winner) : ''),
  })
  const when = isLater ? ` ${sketch.between(winner, loser)} later` : ''
  const own = `${who(lost.writer)} writes ${lost.value}${when}, ${knew ? 'knowing' : 'without knowing'} ${by.value}. Its timestamp is ${stamp(lost)}.`
  sketch.mark(loser, `${lost.value}, stamp ${stamp(lost)}`, { tell: own })
  const isTie = JSON.stringify(lost.stamps[config.stamp]) === JSON.stringify(by.stamps[config.stamp])
  const isTrusted = config.mistakes.lastWriteIsSafe
  const rule = isTie ? 'breaks the tie by the values' : 'keeps the highest timestamp'
  sketch.mark(dropped, `${isTie ? 'a tie' : 'lower stamp'}: drops ${lost.value}`, {
    verdict: isTrusted ? 'broken' : 'allowed',
    tell: `${who(dropped.process)} ${rule}, and drops ${lost.value}.${isTrusted ? ' It should compare vectors, but that rule is off.' : ''}`,
    shows: [valueRow(by.value, stamp(by), 'decides'), valueRow(lost.value, stamp(lost), 'struck')],
    mistake: isTrusted && 'lastWriteIsSafe',
  })
}

/** A wipe takes the last copy of a plan. */
export function drawWiped(asked: Asked, id: string, wipe: Event<Clocks> & { process: ProcessId }): void {
  const { sketch } = asked
  const decided = decidedAs(asked, id)
  if (decided === undefined) return
  const { version } = decided.note
  const writer = who(version.writer)
  drawPlan(asked, version, wipe)
  sketch.ask(`Why is ${writer}’s ${version.value} lost?`)
  sketch.mark(decided, `proposes ${version.value}`, {
    tell: `${writer} proposes ${version.value}. It is confirmed once it is on that one disk.`,
  })
  sketch.mark(wipe, 'disk wiped: no copy is left', {
    verdict: 'allowed',
    tell: `${who(wipe.process)}’s disk is wiped. No other friend has ${version.value}.`,
  })
}

/** Two plans: the letters that order them, or that none does, and what their clocks say. */
export function drawPair(asked: Asked, a: Decided, b: Decided): void {
  const { trace, sketch } = asked
  const [first, second] = a.seq < b.seq ? [a, b] : [b, a]
  const [one, two] = [first, second].map((event) => readingsAt(trace, event))
  if (!one || !two) return
  const old = first.note.version.value
  const latest = second.note.version.value
  const letters = lettersBetween(trace, first, second)
  drawHoldings(asked, second.note.key)
  sketch.show(first.process, second.process)
  sketch.mark(first, `proposes ${old}`, { tell: `${who(first.process)} proposes ${old}.` })
  const vectors = vectorRows(trace, [
    [old, one.vector],
    [latest, two.vector],
  ])
  if (letters === null) return drawConcurrent(asked, first, second, vectors)
  const { config } = trace.world
  const clock = isLastWrite(config) ? config.stamp : 'wall'
  const stampAt = (readings: typeof one) => stampOf(readings, clock, dialOf(trace.world))
  const stamps = [valueRow(old, stampAt(one)), valueRow(latest, stampAt(two))]
  const isReversed = !isLastWrite(config) && one.wall > two.wall
  if (isReversed) drawSkew(asked, [first, second])
  drawLetters(asked, letters)
  sketch.ask(`Why does ${latest} replace ${old}?`)
  const rule = isLastWrite(config)
    ? 'Its timestamp is higher too.'
    : `Its vector is ahead, and the friends compare vectors${isReversed ? ', not the wall clocks' : ''}.`
  sketch.mark(second, isLastWrite(config) ? 'higher stamp' : 'vector ahead', {
    verdict: 'fine',
    tell: `${who(second.process)} knows of ${old} when proposing ${latest}. ${rule}`,
    shows: isLastWrite(config) ? stamps : [...vectors, ...(isReversed ? stamps : [])],
  })
}

function drawConcurrent(asked: Asked, first: Decided, second: Decided, shows: StateRow[]): void {
  const { trace, sketch } = asked
  const plans = [first.note.version, second.note.version]
  const [old, latest] = plans.map(({ value }) => value)
  sketch.ask(`Why are ${old} and ${latest} concurrent?`)
  const blocked = trace
    .trips('Note', { to: second.process, sentBefore: second, arrivedAfter: second })
    .find(({ message }) => message.versions.some((one) => versionId(one) === versionId(first.note.version)))
  drawLetters(asked, [blocked])
  sketch.fault(blocked?.fate === 'arrived' ? null : blocked)
  sketch.mark(second, `proposes ${latest}`, {
    tell: `${who(second.process)} proposes ${latest}. No chain of letters has brought ${old}, so each vector is ahead in one entry.`,
    shows,
  })
  const met = trace
    .notes('heard', { after: second })
    .find(({ note }) => plans.every(({ value }) => note.holds.includes(value)))
  if (met === undefined) return
  for (const plan of plans) drawPlan(asked, plan, met)
  sketch.mark(met, 'keeps both', {
    verdict: 'fine',
    tell: `Neither vector is above the other, so ${who(met.process)} keeps both.`,
  })
}

/** Why a friend holds its plans. False if it has none. */
export function drawHeld(asked: Asked, id: ProcessId, until = asked.trace.end): boolean {
  const { trace, sketch } = asked
  const change = trace
    .notes(['decided', 'heard', 'overruled'], { process: id })
    .findLast(
      ({ note, seq }) =>
        (seq <= until.seq || trace.isSameStep(trace.event(seq), until)) && (note.type !== 'heard' || note.isNew),
    )
  if (change === undefined) return false
  const { note } = change
  if (note.type === 'overruled') {
    drawOverruled(asked, { ...change, note })
    return true
  }
  const held = versionsOf(storedBy(trace.worldAfter(change), id)?.notes ?? {}, note.key)
  const [plan, sibling] = held
  const decided = plan && drawPlan(asked, plan, change)
  if (!decided) return false
  const other = sibling ?? (note.type === 'decided' ? note.over[0] : note.dropped[0])
  const rival = other && decidedAs(asked, versionId(other))
  if (rival) drawPair(asked, decided, rival)
  else {
    const isScripted = trace.trigger(trace.event(decided.seq) ?? decided).type === 'expired'
    const script = isScripted ? ' This run starts with a scripted dinner plan.' : ''
    sketch.mark(decided, `proposes ${plan.value}`, {
      tell: `${who(plan.writer)} proposes ${plan.value}, and asks nobody.${script}`,
    })
  }
  if (note.type === 'heard' && !sibling)
    sketch.mark(change, `takes ${plan.value}`, {
      tell: `A letter from ${who(note.from)} brings ${plan.value} to ${who(id)}.`,
    })
  sketch.ask(`Why does ${who(id)} hold ${held.map(({ value }) => value).join(' and ')}?`)
  return true
}
