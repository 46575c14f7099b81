import { TXNS } from '../../protocol/cluster.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { eventsOf, type Now } from './words.ts'

/** The decision on the latest transaction. One that a replaced coordinator took alone is not in the log, and is ignored. */
export function latestDecision(now: Now) {
  const { transactions, partitions, producers } = now.view
  const { name, client = producers[0]?.id } = transactions?.latest.at(-1) ?? {}
  const log = partitions.find(({ id }) => id === TXNS)
  const { value = '', offset = 0 } = (log && shownCopy(log)?.cells.findLast(({ key }) => key === `tx-${client}`)) ?? {}
  if (value.startsWith('Ongoing')) return undefined
  const logged = /Commit|Abort/.exec(value)?.[0].toLowerCase()
  const began = eventsOf(now, 'begins').findLast(({ details }) => name === undefined || details.transaction === name)
  const event = eventsOf(now, 'decided', began?.seq).findLast(
    ({ details: { id, marker } }) => id === `tx-${client}` && marker === (logged ?? marker),
  )
  return event && { ...event, isReplicated: !value.startsWith('Prepare') || offset < (log?.highWatermark ?? 0) }
}
