import { bySeq, isLostTrip, plural, type ProcessId, type StateRow, valueRow, who } from '../../../../kit/index.ts'
import { beliefOf } from '../../view-model/beliefs.ts'
import { drawCommand, drawLoss, sets } from './faults.ts'
import { type Asked, BLUE, drawHops, lastStart } from './parts.ts'
import {
  drawHindrance,
  type Hindrance,
  hopLabel,
  isAntiEntropy,
  knows,
  missedBy,
  pathTo,
  type Spread,
  spreads,
  startText,
  valuesOf,
} from './spread.ts'

/** Why news has not reached a server, or why that has it no more. */
export function drawAbsence(asked: Asked, spread: Spread, target: ProcessId): void {
  const { trace, sketch, world, until } = asked
  const { rumour, text, told } = spread
  sketch.ask(`Why does ${who(target)} not know ${text}?`)
  sketch.show(told.process, target)
  sketch.mark(told, `gets ${text}`, { tell: `${startText(trace, spread)}.` })
  const hindrance = drawHindrance(asked, spread, target, until)
  const isOver = !world.ids('server').some((id) => spreads(world, id, rumour))
  const isEmpty = hindrance === 'crashed' || hindrance === 'new'
  if (isEmpty) drawEmptyStart(asked, spread, target)
  else drawMisses(asked, spread, target, hindrance)
  const status = world.status(target)
  const isCut = world.ids('server').every((id) => !knows(world, id, rumour) || world.isCut(id, target))
  const repairs = world.config.pushPullRumours && world.config.pushPullInterval > 0
  const isLeftOut = isOver && status === 'up' && !isCut
  const repair = world.config.pushPullRumours ? 'pushPullInterval' : 'pushPullRumours'
  if (isLeftOut && !repairs) drawCommand(asked, until, { on: target, label: 'anti-entropy off' }, sets(repair))
  const state =
    status !== 'up'
      ? `${who(target)} is ${status}, and reads no message.`
      : isCut
        ? `Every server that knows ${text} is beyond the cut.`
        : isOver
          ? `All have stopped telling it, and anti-entropy ${repairs ? `has not reached ${who(target)} yet` : 'is off'}.`
          : `${text} is still spreading, and has not reached ${who(target)} yet.`
  sketch.mark(until, 'has not heard', {
    on: target,
    verdict: isOver || isCut ? 'allowed' : null,
    tell: state,
    shows: [
      ...(isEmpty || status !== 'up' || isCut ? [] : copyRows(spread, target)),
      ...(isLeftOut ? [valueRow('anti-entropy', repairs ? 'not yet' : 'off', 'lacks')] : []),
    ],
  })
}

/** Where the copies of gossip went. Anti-entropy is not counted, as in the record. */
function copyRows({ copies }: Spread, target: ProcessId): StateRow[] {
  const sent = copies.filter((trip) => !isAntiEntropy(trip))
  const own = sent.filter(({ to }) => to === target)
  const isLost = own.length > 0 && own.every(isLostTrip)
  return [
    valueRow('copies sent', sent.length),
    valueRow(`to ${who(target)}`, isLost ? `${own.length} lost` : own.length, 'decides'),
  ]
}

/** It has started after the gossip, or has lost the news in a crash. */
function drawEmptyStart(asked: Asked, spread: Spread, target: ProcessId): void {
  const { trace, sketch, until } = asked
  const started = lastStart(trace, target, until)
  const path = pathTo(trace, spread.rumour, target, until.seq)
  drawHops(asked, path, path.slice(-2), hopLabel(spread))
  if (path.length === 0)
    sketch.arrow(missedBy(spread, target, [spread.told.process], until.seq), spread.text, { hue: BLUE })
  const answer = trace.firstTrip('PushPull', {
    to: target,
    message: { reply: true },
    sentAfter: started,
    arrivedBefore: until,
  })
  if (!answer?.end || asked.world.status(target) === 'down') return
  sketch.arrow(trace.broughtBy(answer.sent), 'may I join?')
  sketch.arrow(answer, 'members, no news')
  sketch.mark(answer.end, '', { tell: 'Joining brings the list of members, but no old news.' })
}

/** The copies that were lost on their way to it, or else those that went to others. */
function drawMisses(asked: Asked, spread: Spread, target: ProcessId, hindrance: Hindrance | null): void {
  const { trace, sketch, until } = asked
  const { rumour, text, told, copies } = spread
  const missed = missedBy(spread, target, [told.process], until.seq)
  const waiting = copies.find((trip) => trip.to === target && trip.arrival > until.seq && !isLostTrip(trip))
  const tried = missed[0] ?? waiting
  if (tried) {
    const path = pathTo(trace, rumour, tried.from, tried.sent.seq)
    drawHops(asked, path, path.slice(-2), hopLabel(spread))
    if (hindrance === null) drawLoss(asked, missed, target)
    sketch.arrow(missed[0] ? missed : waiting, text, { hue: BLUE })
    const fate = missed[0] ? `, but ${sketch.obstacle(missed)}` : ', but that has not been read yet'
    return sketch.mark(tried.sent, '', { tell: `${who(tried.from)} tells ${who(target)}${fate}.` })
  }
  const blocked = hindrance === 'cut' ? copies.find(({ fate }) => fate === 'cut') : undefined
  if (blocked) {
    const way = pathTo(trace, rumour, blocked.from, blocked.sent.seq)
    drawHops(asked, way, way.slice(-1), hopLabel(spread))
    return sketch.arrow(blocked, text, { hue: BLUE })
  }
  const gossip = copies.filter((trip) => !isAntiEntropy(trip) && trip.arrival < until.seq)
  const last = gossip.at(-1)
  if (!last?.end) return
  const path = pathTo(trace, rumour, last.from, last.sent.seq)
  const isUseful = new Set(trace.notes('hears', { note: { rumour } }).map((one) => trace.broughtBy(one)))
  drawHops(asked, path, path.slice(-1), hopLabel(spread))
  for (const trip of gossip.filter(({ from }) => from === last.from).slice(-2))
    sketch.arrow(trip, isUseful.has(trip) ? text : 'knew it already', isUseful.has(trip) ? { hue: BLUE } : {})
  const belief = beliefOf(trace.worldAfter(last.sent), last.from, target)
  if (belief === 'dead' || belief === 'unknown') {
    const label = belief === 'dead' ? `believes ${who(target)} dead` : `does not know ${who(target)}`
    sketch.mark(last.sent, label, { tell: `${who(last.from)} ${label}, so it tells only others.` })
  } else if (hindrance === null) {
    const count = plural(copies.filter((trip) => !isAntiEntropy(trip)).length, 'copy', 'copies')
    sketch.mark(last.sent, 'picks at random', {
      tell: `Partners are picked at random. Of ${count}, none goes to ${who(target)}.`,
    })
  }
}

/** No server has the news any more. */
export function drawLost(asked: Asked, spread: Spread): void {
  const { trace, sketch, until } = asked
  const { rumour, text, told, copies } = spread
  const heard = trace.notes('hears', { note: { rumour }, before: until })
  const holders = [told, ...heard]
  const crashes = holders
    .flatMap(({ process, seq }) => trace.firstEvent('crashed', { process, after: seq }) ?? [])
    .toSorted(bySeq)
  const last = crashes.at(-1)
  if (last === undefined) return
  sketch.ask(`Why is ${text} lost?`)
  sketch.bars(valuesOf(trace, spread))
  sketch.mark(told, 'confirms at once', {
    tell: `${startText(trace, spread)}. It is confirmed at once, and kept only in memory.`,
  })
  const lost = heard[0] ? [] : copies.slice(0, 2)
  drawLoss(asked, lost, told.process)
  sketch.arrow(lost, text, { hue: BLUE })
  for (const one of heard.slice(0, 3)) sketch.arrow(trace.broughtBy(one), text, { hue: BLUE })
  const others = asked.world.ids('server').filter((id) => id !== told.process)
  if (!heard[0] && !lost[0]) sketch.show(...others.slice(0, 1))
  const tell = heard[0] ? `All ${holders.length} servers that had it are gone.` : 'No other server has heard it.'
  if (!sketch.fault(last, { tell })) sketch.mark(last, '', { tell: `${who(last.process)} shuts down. ${tell}` })
  sketch.mark(last, heard[0] ? 'the last copy is gone' : 'the only copy is gone', { verdict: 'allowed' })
}
