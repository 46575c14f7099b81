import { type Event, isLostTrip, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import type { Clocks } from '../../types.ts'
import { dialOf, watchAhead } from '../../view-model/observe.ts'
import { spanText, timeOfDay } from '../../view-model/times.ts'
import { type Asked, countedAs, drawClockFault, drawHoldings, drawLetters } from './parts.ts'
import { decidedAs } from './plans.ts'

/** What has become of a letter that nobody has read. */
export function drawLetter(asked: Asked, id: string): void {
  const { trace, sketch } = asked
  const told = countedAs(trace, id)
  if (told?.note.type !== 'told') return
  const { to, number } = told.note
  const from = told.process
  const letter = trace.lastTrip('Note', { from, message: { number } })
  const refused = trace.notes('refused').find((one) => letter !== undefined && trace.broughtBy(one) === letter)
  if (refused) return drawFarStamp(asked, refused)
  sketch.ask(`Why has ${who(from)}’s letter not reached ${who(to)}?`)
  sketch.show(from, to)
  drawLetters(asked, [letter])
  const isLost = letter !== undefined && isLostTrip(letter)
  if (isLost) sketch.fault(letter)
  else sketch.faultBetween(from, to)
  sketch.mark(told, 'sends a letter', {
    tell: `${who(from)} tells ${who(to)}${isLost ? `, but ${sketch.obstacle(letter)}` : ''}.`,
  })
  const stopped = [to, from].find((one) => trace.world.status(one) !== 'up')
  const waits = stopped
    ? `The letter waits while ${who(stopped)} is ${trace.world.status(stopped)}.`
    : 'The letter is still on its way.'
  sketch.mark(trace.end, isLost ? 'nobody sends it again' : 'has not read it', {
    on: to,
    verdict: 'allowed',
    tell: isLost ? `Nobody repeats a lost letter. ${who(from)} must tell ${who(to)} again.` : waits,
  })
}

/** A plan that no letter can bring to a friend. */
export function drawUnreached(asked: Asked, id: string, to: ProcessId): void {
  const { trace, sketch } = asked
  const decided = decidedAs(asked, id)
  if (decided === undefined) return
  const { value } = decided.note.version
  sketch.ask(`Why can ${who(to)} not hear of ${value}?`)
  sketch.show(decided.process, to)
  drawHoldings(asked, decided.note.key)
  sketch.faultBetween(decided.process, to)
  sketch.mark(decided, `proposes ${value}`, {
    tell: `${who(decided.process)} proposes ${value}, and saves it on disk.`,
  })
  drawLetters(asked, trace.trips('Note', { to, sentAfter: decided, isLost: true }).slice(-2))
  sketch.mark(trace.end, 'no letter gets through', {
    on: to,
    verdict: 'allowed',
    tell: `Only a letter carries a plan, and none gets through. A plan that ${who(to)} makes now is concurrent with ${value}.`,
  })
}

/** A message whose hybrid stamp is too far ahead of its reader's clock. The reader refuses it, unless a mistake is on. */
export function drawFarStamp(asked: Asked, event: Event<Clocks> & { process: ProcessId }): void {
  const { trace, sketch } = asked
  const trip = trace.broughtBy(event)
  const seen = trip?.message.type === 'Note' ? trip.message : trip?.message.type === 'Ask' ? trip.message.seen : null
  if (!trip || !seen) return
  const world = trace.worldAfter(event)
  const dial = dialOf(world)
  const reader = who(event.process)
  const own = event.at + watchAhead(world, event.process)
  const isBelieved = world.config.mistakes.anyStampBelieved
  const isSlow = seen.hybrid.l - event.at < event.at - own
  if (!drawClockFault(asked, [isSlow ? event.process : trip.from], event))
    drawClockFault(asked, world.ids('server'), event)
  sketch.ask(
    isBelieved
      ? `Why does ${reader}’s hybrid clock jump ahead?`
      : `Why does ${reader} refuse ${who(trip.from)}’s message?`,
  )
  sketch.arrow(trip, `stamp ${timeOfDay(seen.hybrid.l, dial)}`)
  const gap = `The stamp is ${spanText(seen.hybrid.l - own, dial)} ahead of ${reader}’s clock, and at most ${spanText(world.config.maxOffset, dial)} is allowed.`
  sketch.mark(event, isBelieved ? 'believes it: rule off' : 'too far ahead: refuses', {
    verdict: isBelieved ? 'broken' : 'allowed',
    tell: `${gap} ${isBelieved ? `${reader} should refuse it, but that rule is off.` : `It would drag ${reader}’s hybrid clock along.`}`,
    shows: [valueRow('stamp', timeOfDay(seen.hybrid.l, dial), 'decides'), valueRow('own clock', timeOfDay(own, dial))],
    mistake: isBelieved && 'anyStampBelieved',
  })
}
