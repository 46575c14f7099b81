import { type Inquiry, type Noted, who } from '../../../../kit/index.ts'
import { isMonitor } from '../../protocol/monitoring.ts'
import type { Generals } from '../../types.ts'
import { hue } from '../labels.ts'

/** A monitor's alert, with what the server told it and another monitor. */
export function drawAlert({ trace, sketch }: Inquiry<Generals>, alert: Noted<Generals, 'alerted'> | undefined): void {
  if (alert === undefined || trace.world.config.exchange) return
  const { process: monitor, note } = alert
  const reports = trace.trips('Report', { from: note.about, sentBefore: alert })
  const heard = reports.findLast(({ to, arrival }) => to === monitor && arrival < alert.seq)
  if (!heard?.end) return
  const other = trace.world.ids('server').find((id) => isMonitor(id) && id !== monitor)
  const since = reports.filter(({ sent }) => sent.at > heard.sent.at)
  const missed = since.filter(({ to }) => to === monitor)
  const theirs = reports.findLast(
    ({ to, fate, sent }) => to === other && fate === 'arrived' && sent.at >= heard.sent.at,
  )
  const server = who(note.about)
  const isSilent = note.status === 'silent'
  const isOtherwise = theirs?.message.status === 'ok' && (!isSilent || since.includes(theirs))
  sketch.ask(`Why does ${who(monitor)} report ${server} as down?`)
  sketch.bars((_, id) => (id === note.about ? { label: 'running' } : null))
  for (const trip of isOtherwise ? [heard, theirs] : [heard])
    sketch.arrow(trip, trip.message.status, { hue: hue(trip.message) })
  if (isOtherwise && theirs.end)
    sketch.mark(theirs.end, `${server} is up`, { tell: `${who(other)} hears from ${server} that it is ok.` })
  const isSlow = missed.some(({ fate, arrival }) => fate === 'flying' || (fate === 'arrived' && arrival > alert.seq))
  const obstacle = sketch.obstacle(missed) || (isSlow ? 'the next one is still on its way' : '')
  const silence = `${who(monitor)} has no report for ${sketch.between(heard.end, alert)}${obstacle && `, because ${obstacle}`}.`
  const tell = isSilent ? silence : `${server} tells ${who(monitor)} that it is critical.`
  const isFalse = trace.worldAfter(alert).status(note.about) === 'up'
  sketch.mark(alert, `${server} is down`, { verdict: isFalse ? 'allowed' : null, tell })
  if (!isSilent) return
  sketch.faultBetween(monitor, note.about, trace.worldAfter(alert))
  for (const trip of missed.slice(0, 2)) sketch.arrow(trip, trip.message.status, { hue: hue(trip.message) })
  sketch.wait(monitor, heard.end, alert, 'waits for a report')
}
