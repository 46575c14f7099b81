import { diskLies, type Event, firstPerLink, type ProcessId, type Trip, valueRow } from '../../../../kit/index.ts'
import { SERVICES } from '../../protocol/shop/config.ts'
import { lookUp } from '../../protocol/shop/ledger.ts'
import type { Shop } from '../../types.ts'
import { BROKEN, capitalized, drawCrash, drawFaults, type Loss, lossesOf, type Note, type Order, the } from './order.ts'
import { decisionOf, drawCast, drawDecisions, drawVoting, logRow } from './two-phase.ts'

/*
 * Two-phase commit is atomic if a yes and a commit are on disk before they are sent, and a service that has voted yes
 * waits for the desk. These functions draw the step at which one of the three fails.
 */

/** The crash or wipe after which the sender of a message has no record of it on disk. */
function lossAfter(order: Order, { from, sent }: Trip<Shop>): Loss | undefined {
  const closed = from === 'desk' ? order.notes('ended')[0]?.seq : undefined
  return lossesOf(order, from, sent).find((loss) => {
    if (loss.seq > (closed ?? Infinity)) return false
    const disk = order.trace.worldAfter(loss).durable(from)
    if (disk?.kind === 'desk') return disk.tickets[order.id] === undefined
    return disk?.kind !== 'service' || (disk.prepared[order.id] ?? lookUp(disk.ended, order.id)) === undefined
  })
}

/** A word that was sent, and then lost: by a mistake, a wipe or a disk that lies. */
function drawLoss(order: Order, word: Trip<Shop>, loss: Loss): void {
  const { sketch, trace } = order
  const isDesk = word.from === 'desk'
  const what = isDesk ? 'commit' : 'yes'
  const mistake = isDesk ? 'decideBeforeDisk' : 'voteBeforeDisk'
  const before = trace.worldBefore(loss)
  const isEarly = loss.type === 'crashed' && trace.worldAfter(word.sent).config.mistakes[mistake]
  const sender = capitalized(word.from)
  const shows = [valueRow('sent', what, 'decides'), isDesk ? logRow(false) : valueRow('on disk', 'no vote', 'lacks')]
  if (isEarly) {
    const tell = `${sender} should wait until its ${what} is on disk. That rule is off, so it sends it at once.`
    sketch.mark(word.sent, 'sends before saving', { tell, mistake })
  } else sketch.mark(word.sent, '', { tell: `${sender} sends “${what}”, and must remember that.` })
  const gone = diskLies(before, word.from) ? `Its disk had only pretended to save the ${what}.` : `The ${what} is gone.`
  drawCrash(order, loss, `forgets its ${what}`, { tell: gone, shows, ...BROKEN })
}

/** Returns whether the desk has forgotten a commit that it announced, and has done so at the event `at`, if one is given. */
export function drawLostCommit(order: Order, at?: Event<Shop>): boolean {
  const commits = firstPerLink(order.trips('Decision', { from: 'desk', message: { commit: true } }))
  const [first] = commits
  const loss = first && lossAfter(order, first)
  if (first === undefined || loss === undefined || loss !== (at ?? loss)) return false
  order.sketch.ask(`Why has the desk forgotten that ${order.name} commits?`)
  drawCast(order)
  drawDecisions(order, commits)
  drawLoss(order, first, loss)
  return true
}

/** The same for a service and its yes. */
export function drawLostVote(order: Order, id: ProcessId, at?: Event<Shop>): boolean {
  const vote = order.firstTrip('Vote', { from: id, message: { yes: true } })
  const loss = vote && lossAfter(order, vote)
  if (vote === undefined || loss === undefined || loss !== (at ?? loss)) return false
  order.sketch.ask(`Why has ${the(id)} forgotten its yes to ${order.name}?`)
  drawCast(order)
  drawVoting(order, [id])
  drawLoss(order, vote, loss)
  return true
}

/** Returns whether a service has aborted against its yes. */
function drawGivingUp(order: Order, aborted: Note<'finished'>): boolean {
  const { sketch, trace, id } = order
  const { process } = aborted
  const hasVoted = order.firstNote('prepared', { process }) !== undefined
  const timeout = trace.lastEvent('expired', { process, timer: `doubt ${id}`, before: aborted })
  if (!aborted.note.alone || !hasVoted || timeout === undefined) return false
  const { giveUpWaiting, secondCoordinator } = trace.worldAfter(timeout).config.mistakes
  if (!giveUpWaiting && !secondCoordinator) return false
  const missed = firstPerLink(order.trips('Decision', { from: 'desk', to: process, sentBefore: timeout }))
  drawVoting(order, [process])
  drawDecisions(order, missed)
  if (!drawFaults(order, missed, timeout)) sketch.faultBetween(process, 'desk', trace.worldAfter(timeout))
  const deed = giveUpWaiting ? 'gives up, and aborts alone' : 'takes the desk for dead, and aborts in its place'
  sketch.mark(timeout, giveUpWaiting ? 'gives up waiting' : 'decides for the desk', {
    mistake: giveUpWaiting ? 'giveUpWaiting' : 'secondCoordinator',
    shows: [
      valueRow('its vote', 'yes', 'decides'),
      logRow(order.firstNote('decided', { note: { commit: true }, before: timeout }) !== undefined),
    ],
    tell: `${capitalized(process)} has voted yes, so it should wait for the decision. It ${deed}.`,
  })
  return true
}

/** Follows an abort back to the step that should not have happened. Returns whether it has found one. */
function drawWrongAbort(order: Order, aborted: Note<'finished'>): boolean {
  if (drawLostVote(order, aborted.process) || drawGivingUp(order, aborted)) return true
  const decision = order.firstTrip('Decision', {
    to: aborted.process,
    arrivedBefore: aborted,
    message: { commit: false },
  })
  if (decision === undefined) return false
  drawDecisions(order, [decision])
  if (decision.from === 'desk') {
    order.sketch.mark(decision.sent, 'presumes abort')
    return drawLostCommit(order)
  }
  const source = order.firstNote('finished', { process: decision.from, note: { commit: false } })
  return source !== undefined && source.seq < aborted.seq && drawWrongAbort(order, source)
}

/** Why one service has committed an order and another has aborted it. Returns false if it finds no reason. */
export function drawTorn(order: Order): boolean {
  const { sketch, name } = order
  const endings = order.notes('finished')
  // The broken property names the service that has just ended and the first that differs. The headline goes by the counter.
  const last = endings.find((one) => one === order.end)
  const ranked = last
    ? [last, ...endings]
    : SERVICES.flatMap((id) => endings.findLast(({ process }) => process === id) ?? [])
  const committed = ranked.find(({ note }) => note.commit)
  const aborted = ranked.find(({ note }) => !note.commit)
  if (committed === undefined || aborted === undefined || !drawWrongAbort(order, aborted)) return false
  sketch.ask(`Why is ${name} both committed and aborted?`)
  drawCast(order)
  drawDecisions(order, [decisionOf(order, committed)])
  const abort = order.lastTrip('Decision', { to: aborted.process, arrivedBefore: aborted })
  if (!aborted.note.alone) drawDecisions(order, [abort])
  const [earlier, later] = committed.seq < aborted.seq ? [committed, aborted] : [aborted, committed]
  const verb = ({ note }: Note<'finished'>) => (note.commit ? 'commit' : 'abort')
  sketch.mark(earlier, '')
  sketch.mark(later, `${verb(later)}s`, {
    tell: `${capitalized(later.process)} ${verb(later)}s the order, which ${the(earlier.process)} has ${earlier.note.commit ? 'committed' : 'aborted'}.`,
    ...BROKEN,
  })
  return true
}
