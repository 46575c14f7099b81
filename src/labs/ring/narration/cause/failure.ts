import { type Inquiry, isLostTrip, names, who } from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'
import type { Exchange } from './exchange.ts'
import { catchUpOf, drawEnds, holdingOf, HUES, quorumText, textOf } from './parts.ts'

/** A request without a quorum: whom the coordinator asked, and who did not answer. */
export function drawFailure(inquiry: Inquiry<Ring>, exchange: Exchange): void {
  const { trace, sketch } = inquiry
  const { request, asked, sent, answers, reply, coordinator, begun } = exchange
  const { client, completed } = request
  const until = reply?.sent ?? completed ?? trace.end
  const world = trace.worldAfter(until)
  const hasSucceeded = reply !== null && reply.message.type !== 'Refusal'
  const trips = hasSucceeded ? [reply] : [...asked, ...sent, ...answers, ...(reply ? [reply] : [])]
  const asleep = [...new Set(trips.map(({ to }) => to))].filter((id) => /paused|stalled/.test(world.status(id)))
  const crashed =
    coordinator !== null && reply === null && world.status(coordinator) === 'down'
      ? `${who(coordinator)} has crashed`
      : ''
  const reasons = [
    sketch.obstacle(trips),
    asleep.length > 0 && `${names(asleep)} ${asleep.length > 1 ? 'are' : 'is'} not running`,
    crashed,
  ].filter(Boolean)
  const isSlow = completed !== null && trips.some(({ arrival }) => arrival > until.seq) && sent.length > 0
  if (reasons.length === 0 && !isSlow) return
  const reason = reasons.join(', and ') || 'the answers take too long'
  const isRead = request.what.type === 'get'
  const { question, label, ending } = wordsOf(exchange)
  sketch.ask(question)
  if (!isRead) sketch.bars(holdingOf(exchange.key, exchange.wrote?.note.version.dot))
  const { event, on } = drawEnds(inquiry, exchange, { hasClient: true, ...(!isRead && { hue: HUES.write }) })
  sketch.mark(event, label, { on, tell: ending })
  if (sent.length === 0 || coordinator === null || begun === null || hasSucceeded)
    return sketch.mark(request.invoked, '', { tell: `${who(client)} asks ${who(asked[0]?.to ?? '')}, but ${reason}.` })
  for (const trip of sent) sketch.arrow(trip, isRead ? `${exchange.key}?` : 'copy', { hue: isRead ? null : HUES.write })
  for (const trip of answers) sketch.arrow(trip, isRead ? 'my value' : 'stored')
  const rule = quorumText(inquiry, exchange)
  sketch.mark(begun, '', {
    on: coordinator,
    tell: `${who(coordinator)} asks ${names([...new Set(sent.map(({ to }) => to))])}, but ${reason}.`,
  })
  if (crashed === '')
    sketch.mark(until, `too few ${isRead ? 'answer' : 'confirm'}${rule}`, {
      on: coordinator,
      tell: `Too few servers have ${isRead ? 'answered' : 'confirmed'}${rule}.`,
    })
  drawLateEffect(inquiry, exchange)
}

/** A request has failed only if its client was told that it had no effect. */
function wordsOf({ request: { client, what, completed }, wrote }: Exchange) {
  const name = who(client)
  const asked = `${name}’s ${what.type === 'get' ? 'read' : 'write'}`
  if (completed === null)
    return { question: `Why does ${asked} wait?`, label: 'still waits', ending: `${name} still waits.` }
  if (completed.outcome.type !== 'unknown')
    return { question: `Why does ${asked} fail?`, label: 'failed', ending: `${name}’s request fails.` }
  if (what.type === 'get')
    return { question: `Why does ${asked} get no answer?`, label: 'no answer', ending: `${name} gives up waiting.` }
  const ending = wrote
    ? `${name} gets no confirmation, although the write may stay on some servers.`
    : `${name} gets no confirmation, and cannot know whether the write took effect.`
  return { question: `Why is ${asked} not confirmed?`, label: 'not confirmed', ending }
}

/** Nobody undoes a write that was not confirmed, so repairs spread it. */
function drawLateEffect(inquiry: Inquiry<Ring>, write: Exchange): void {
  const { sketch } = inquiry
  const failedAt = write.request.completed?.seq ?? Infinity
  const [late] = write.sent.filter(isLostTrip).flatMap(({ to }) => catchUpOf(inquiry, write, to) ?? [])
  if (write.wrote === null || !late?.trip.end || late.trip.arrival < failedAt) return
  sketch.ask(`Why does the unconfirmed “${textOf(write)}” take effect?`)
  sketch.arrow(late.trip, late.how, { hue: HUES.write })
  sketch.mark(late.trip.end, 'gets it all the same', {
    verdict: 'allowed',
    tell: `Nobody undoes the write, so ${late.how} brings it to ${who(late.trip.to)}.`,
  })
}
