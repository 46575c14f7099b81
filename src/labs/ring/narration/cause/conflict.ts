import { formatInstant, type Inquiry, type Noted, who } from '../../../../kit/index.ts'
import { covers } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { type Exchange, serversOf } from './exchange.ts'
import { drawEnds, holdingOf, HUES, includes, textOf } from './parts.ts'

/** Two writes of one key, and where they met: last write wins drops the first of them, or else both stay as siblings. */
export function drawConflict(
  inquiry: Inquiry<Ring>,
  writes: readonly [Exchange, Exchange],
  overruled: Noted<Ring, 'overruled'> | null,
): void {
  const { trace, sketch } = inquiry
  const [loser, winner] = writes
  if (loser.wrote === null || winner.wrote === null) return
  const dots = [loser.wrote.note.version.dot, winner.wrote.note.version.dot] as const
  const { key } = loser
  const servers = new Set(writes.flatMap(serversOf))
  const coordinators = writes.map(({ coordinator }) => coordinator)
  sketch.ask(overruled ? `Why is ${textOf(loser)} lost?` : `Why does ${key} have two values?`)
  sketch.bars(holdingOf(key, ...dots))
  for (const [i, write] of writes.entries()) {
    const { wrote, request } = write
    const other = writes[1 - i]
    if (wrote === null || !other?.wrote) continue
    const hue = i === 0 ? HUES.write : HUES.rival
    const { event, on } = drawEnds(inquiry, write, { hasClient: servers.size <= 3, hue })
    if (write.quorum.length > 0 && on === request.client) sketch.mark(event, 'saved', { on, verdict: 'fine' })
    const copies = write.sent.filter(({ to }) => coordinators.includes(to) || to === overruled?.process)
    sketch.arrow(copies, 'copy', { hue })
    const stamp = formatInstant(wrote.note.version.stamp)
    const isSecond = wrote.seq > other.wrote.seq
    const unaware =
      isSecond && !covers(wrote.note.context, other.wrote.note.version.dot)
        ? ` without having seen ${textOf(other)}`
        : ''
    const tell = `${who(request.client)} writes ${textOf(write)}${unaware}.${overruled ? ` Its timestamp is ${stamp}.` : ''}`
    sketch.mark(wrote, overruled ? `stamped ${stamp}` : isSecond ? 'has not seen the other' : '', { tell })
  }
  const second = loser.wrote.seq > winner.wrote.seq ? loser.wrote : winner.wrote
  if (overruled !== null) {
    sketch.arrow(trace.broughtBy(overruled), 'they meet')
    const clock = second === loser.wrote ? ' The clocks differ, so that is the earlier write.' : ''
    const tell = `Last write wins keeps only ${textOf(winner)}, which has the later timestamp.${clock}`
    const label = trace.isSameStep(overruled, loser.wrote)
      ? `stamped ${formatInstant(overruled.note.lost.stamp)}: dropped`
      : `drops ${textOf(loser)}`
    return sketch.mark(overruled, label, { verdict: loser.request.verdict ?? 'allowed', tell })
  }
  const meeting = trace
    .trips('WriteReplica', 'HandOff', 'Exchange', 'ReplicaValue')
    .find(({ to, message, arrival }) => {
      const items = 'items' in message ? message.items : [message]
      const lacking = dots.filter((_, i) => coordinators[i] !== to)
      return (
        arrival > second.seq &&
        arrival < Infinity &&
        coordinators.includes(to) &&
        items.some((item) => item.key === key && lacking.some((dot) => includes(item.versions, dot)))
      )
    })
  const met = second.note.beside > 0 ? second : meeting?.end
  if (met !== second) sketch.arrow(meeting, 'they meet')
  if (met)
    sketch.mark(met, 'keeps both', {
      verdict: 'allowed',
      tell: 'Neither write replaces the other, so both stay, as siblings.',
    })
}
