import {
  firstPerLink,
  type Holding,
  isLostTrip,
  type ProcessId,
  type StateRow,
  type Trip,
  valueRow,
  type World,
} from '../../../../kit/index.ts'
import { SERVICES } from '../../protocol/shop/config.ts'
import { lookUp } from '../../protocol/shop/ledger.ts'
import type { Shop } from '../../types.ts'
import { booksInMemory, booksOf, deskOf, openTickets, preparedAt } from '../../view-model/shop/states.ts'
import { capitalized, drawCrash, drawFaults, lossesOf, type Note, obstacleBetween, type Order, the } from './order.ts'

/* Correct two-phase commit: why an order commits, aborts or is blocked. */

const COMMIT_HUE = 3
const YES_HUE = 1

const isLogged = (world: World<Shop>, order: string): boolean =>
  openTickets(world).some((ticket) => ticket.order === order && ticket.course === 'committed')

/** Only a vote or a decision on disk gets a full bar. */
const holdings =
  (order: string) =>
  (world: World<Shop>, id: ProcessId): Holding | null => {
    if (id === 'desk') {
      if (isLogged(world, order)) return { label: 'commit on disk', hue: COMMIT_HUE }
      const isInMemory = deskOf(world)?.tickets[order]?.course === 'committed'
      return isInMemory ? { label: 'saving commit', kind: 'lacks' } : null
    }
    const books = booksOf(world, id)
    const ended = books && lookUp(books.ended, order)
    if (ended) return { label: ended, hue: ended === 'committed' ? COMMIT_HUE : null }
    if (preparedAt(world, id).includes(order)) return { label: 'yes on disk: locked', hue: YES_HUE }
    const isSaving = preparedAt(world, id, booksInMemory).includes(order)
    return isSaving ? { label: 'saving yes', kind: 'lacks' } : null
  }

export function drawCast({ sketch, id }: Order): void {
  sketch.bars(holdings(id))
  sketch.show('desk')
  sketch.cast('desk', { role: 'coordinator' })
}

/** The desk's log as a row of a card. */
export const logRow = (hasCommit: boolean): StateRow =>
  hasCommit ? valueRow('desk’s log', 'commit', 'decides', COMMIT_HUE) : valueRow('desk’s log', 'no commit', 'lacks')

/** The votes that had reached the desk at an event. */
const votesCard = (order: Order, before: number): StateRow[] =>
  SERVICES.map((id) => {
    const vote = order.firstTrip('Vote', { from: id, arrivedBefore: before })
    if (vote === undefined) return valueRow(id, 'missing', 'lacks')
    return vote.message.yes ? { name: id, cells: [{ text: 'yes', hue: YES_HUE }] } : valueRow(id, 'no', 'decides')
  })

export function drawVoting({ sketch, trips }: Order, voters: readonly ProcessId[] = SERVICES): void {
  sketch.arrow(firstPerLink(trips('Prepare', { to: voters })), 'prepare')
  for (const vote of firstPerLink(trips('Vote', { from: voters }))) sketch.arrow(vote, vote.message.yes ? 'yes' : 'no')
}

export function drawDecisions({ sketch }: Order, decisions: readonly (Trip<Shop, 'Decision'> | undefined)[]): void {
  for (const one of decisions)
    if (one) sketch.arrow(one, one.message.commit ? 'commit' : 'abort', { hue: one.message.commit ? COMMIT_HUE : null })
}

/** The decision on which a service ended its part. */
export const decisionOf = (order: Order, { process, seq }: Note<'finished'>) =>
  order.firstTrip('Decision', { to: process, arrivedBefore: seq })

/** The last service to follow the decision. */
function drawEnding(order: Order, after: number): void {
  const endings = order.notes('finished', { after, note: { alone: false } })
  const last = endings.at(-1)
  if (last === undefined) return
  const ids = endings.map(({ process }) => process)
  const verb = `${last.note.commit ? 'commit' : 'abort'}${ids.length > 1 ? '' : 's'}`
  const subject = ids.length === SERVICES.length ? 'All four services' : capitalized(...ids)
  for (const one of endings) drawDecisions(order, [decisionOf(order, one)])
  order.sketch.mark(last, '', {
    tell: `${subject} ${verb}, and no longer hold${ids.length > 1 ? '' : 's'} a lock for it.`,
  })
}

export function drawCommit(order: Order, decided: Note<'decided'>): void {
  const { sketch, name } = order
  const asked = order.trips('Prepare')[0]?.sent
  sketch.ask(`Why does ${name} commit?`)
  drawCast(order)
  drawVoting(order)
  sketch.mark(asked, 'asks for votes', {
    tell: 'The desk asks for votes. A service saves its yes on disk before it sends it.',
  })
  sketch.mark(decided, 'logs commit', {
    verdict: 'fine',
    shows: votesCard(order, decided.seq + 1),
    tell: 'All four have voted yes, so the desk logs the commit. That decides the order.',
  })
  drawEnding(order, decided.seq)
}

/** Why a service votes no: it had given its work up, or lost it in a crash. */
function drawNoVote(order: Order, { from, sent }: Trip<Shop, 'Vote'>): void {
  const done = order.firstTrip('Done', { from })?.sent
  const crash = done && lossesOf(order, from, done).find(({ seq, type }) => type === 'crashed' && seq < sent.seq)
  const asked = order.firstTrip('Prepare', { to: from })
  const gaveUp = order.firstNote('finished', { process: from, before: asked?.arrival ?? 0 })
  if (crash && crash.seq < (gaveUp?.seq ?? Infinity))
    return drawCrash(order, crash, 'loses its work', { tell: 'It had not voted, so its work was only in memory.' })
  if (gaveUp === undefined) return
  drawFaults(order, order.trips('Do', 'Done'), gaveUp)
  const tell = `${capitalized(from)} has not voted, and has waited too long. It aborts alone.`
  order.sketch.mark(gaveUp, 'aborts alone', { tell })
}

/** Why the desk decides to abort: a service refuses the work, votes no, or is not heard. */
function drawAbortDecision(order: Order, decided: Note<'decided'>): void {
  const { sketch } = order
  const cause = order.trace.broughtBy(decided)
  const refusal = order.trips('Done').find((trip) => trip === cause)
  const no = order.trips('Vote').find((trip) => trip === cause)
  if (refusal !== undefined) {
    const why = refusal.message.refused ?? ''
    sketch.arrow(order.lastTrip('Do', { to: refusal.from, arrivedBefore: refusal.sent }), 'do your part')
    sketch.arrow(refusal, why, { verdict: 'allowed' })
    sketch.mark(refusal.sent, 'refuses', { tell: `${capitalized(refusal.from)} cannot do its part: ${why}.` })
    return sketch.mark(decided, 'aborts', {
      tell: 'A commit needs all four services, so the desk aborts without a vote.',
    })
  }
  const silent = SERVICES.filter((id) => !order.firstTrip('Vote', { from: id, arrivedBefore: decided }))
  drawVoting(order, no ? [no.from] : silent)
  if (no) drawNoVote(order, no)
  else {
    const stuck = order.trips('Prepare', 'Vote').filter(({ from, to }) => silent.some((id) => id === from || id === to))
    const isBlocked = drawFaults(order, stuck, decided)
    const asked = order.trips('Prepare')[0]?.sent ?? decided
    if (!isBlocked) sketch.fault(silent.flatMap((id) => lossesOf(order, id, asked)))
  }
  const fault = no ? `${capitalized(no.from)} votes no` : `No vote of ${the(...silent)} arrives in time`
  sketch.mark(decided, 'aborts', {
    shows: votesCard(order, decided.seq),
    tell: `${fault}. A commit needs a yes from all four, so the desk aborts.`,
  })
}

/** The desk's crash before it logged a commit. */
const crashBeforeCommit = (order: Order) => {
  const [received] = order.notes('received')
  const decided = order.notes('decided')[0]?.seq ?? Infinity
  return received && lossesOf(order, 'desk', received).find(({ type, seq }) => type === 'crashed' && seq < decided)
}

/** Returns false if nothing has aborted the order. */
export function drawAbort(order: Order): boolean {
  const { sketch, name } = order
  const decided = order.firstNote('decided', { note: { commit: false } })
  const crash = crashBeforeCommit(order)
  const first = order.firstNote('finished', { note: { commit: false } })
  const cause = decided ?? first
  if (cause === undefined) return false
  sketch.ask(`Why is ${name} aborted?`)
  drawCast(order)
  if (decided !== undefined) drawAbortDecision(order, decided)
  else if (crash !== undefined)
    drawCrash(order, crash, 'forgets the order', {
      shows: [logRow(false)],
      tell: 'It has logged no commit for this order.',
    })
  else drawFaults(order, order.trips('Do', 'Done', 'Prepare'), cause)
  if (decided === undefined && first !== undefined) drawFirstAbort(order, first)
  drawEnding(order, cause.seq)
  return true
}

/** An abort that the desk never decided: a service gives up before its vote, or the restarted desk presumes it. */
function drawFirstAbort(order: Order, first: Note<'finished'>): void {
  const { sketch } = order
  const answer = first.note.alone ? undefined : decisionOf(order, first)
  if (answer === undefined) {
    const tell = `${capitalized(first.process)} has not voted yes, so it may abort alone. Without its yes, nobody can commit.`
    return sketch.mark(first, 'aborts alone', { tell })
  }
  const inquiry = order.lastTrip('Inquire', { from: answer.to, to: answer.from, arrivedBefore: answer.sent })
  drawVoting(order, [first.process])
  sketch.arrow(inquiry, 'commit or abort?')
  drawDecisions(order, [answer])
  const tell = `${capitalized(first.process)} asks. Without a commit in its log, the desk answers “abort” (presumed abort).`
  if (answer.from === 'desk') sketch.mark(answer.sent, 'presumes abort', { tell })
  sketch.mark(first, '', { tell: `${capitalized(first.process)} aborts, and frees its lock.` })
}

/** Why services that have voted yes keep their locks. Returns false if none does, or nothing is in their way. */
export function drawBlocked(order: Order): boolean {
  const { sketch, trace, world, id, name } = order
  const prepared: ProcessId[] = SERVICES.filter((one) => preparedAt(world, one).includes(id))
  const yes = order.notes('prepared', { process: prepared })
  const parted = prepared.filter((one) => obstacleBetween(order, one, 'desk') !== '')
  const decisions = firstPerLink(order.trips('Decision', { to: prepared }))
  const crash = crashBeforeCommit(order)
  const waiter =
    yes.findLast(({ process }) => parted.includes(process) && world.stopOf(process) === 0) ??
    yes.findLast(({ process }) => parted.length === 0 || parted.includes(process))
  if (waiter === undefined) return false
  const stop = crash ?? trace.firstEvent('crashed', { seq: world.stopOf('desk') })
  if (stop === undefined && parted.length === 0 && !decisions.some((trip) => isLostTrip(trip))) return false
  drawCast(order)
  const hasCommit = isLogged(world, id) || order.firstNote('finished', { note: { commit: true } }) !== undefined
  if (stop !== undefined) {
    const logged = isLogged(trace.worldAfter(stop), id)
    const tell = logged
      ? 'Its commit is in its log, but not everyone has heard it.'
      : 'Its log has no commit for this order.'
    drawCrash(order, stop, logged ? '' : 'crashes undecided', { tell })
  }
  const isCut =
    (stop === undefined || world.stopOf('desk') === 0) &&
    parted.length > 0 &&
    sketch.faultBetween('desk', waiter.process, world)
  if (stop === undefined && !isCut) drawFaults(order, decisions)
  const holders = prepared.length === SERVICES.length ? 'All four services' : capitalized(...prepared)
  const isOne = prepared.length === 1
  sketch.ask(
    `Why ${isOne ? `does ${the(...prepared)} keep its lock` : 'do the services keep their locks'} for ${name}?`,
  )
  drawVoting(order, prepared)
  drawDecisions(order, decisions)
  drawUnsaved(order, prepared)
  sketch.arrow(order.firstTrip('Inquire', { from: waiter.process, to: 'desk' }), 'commit or abort?')
  sketch.mark(yes.at(-1) ?? waiter, '', {
    tell: `${holders} ${isOne ? 'has' : 'have'} a yes on disk: a promise to do as the desk decides.`,
  })
  const obstacle = obstacleBetween(order, waiter.process, 'desk')
  sketch.mark(order.end, 'blocked', {
    on: waiter.process,
    verdict: 'allowed',
    shows: [valueRow('its vote', 'yes', 'decides', YES_HUE), logRow(hasCommit)],
    tell: `${capitalized(waiter.process)} has not heard the decision${obstacle && `: ${obstacle}`}. It may be commit or abort, so neither is safe alone.`,
  })
  return true
}

/** A service that was asked to vote, and crashed before its yes was on disk. */
function drawUnsaved(order: Order, prepared: readonly ProcessId[]): void {
  for (const prepare of firstPerLink(order.trips('Prepare'))) {
    const { to, end, fate } = prepare
    const [crash] = end !== null && fate === 'arrived' ? lossesOf(order, to, end) : []
    const hasVoted =
      prepared.includes(to) ||
      order.firstNote(['prepared', 'finished'], { process: to, before: crash?.seq ?? 0 }) !== undefined
    if (crash === undefined || hasVoted) continue
    order.sketch.arrow(prepare, 'prepare')
    order.sketch.mark(crash, 'crashes before its yes is saved')
  }
}
