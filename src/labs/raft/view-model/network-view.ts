import type { Seen, World } from '../../../kit/index.ts'
import { operationText } from '../narration/labels.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Raft } from '../types.ts'
import type { NetworkView, WaitView } from './view-types.ts'

const MOST_WAITS = 40

/** The distances and the traffic between the servers, and how long the latest requests took. */
export function viewNetwork(world: World<Raft>, history: Seen['history']): NetworkView {
  const ids = world.ids('server')
  const [client] = world.ids('client')
  const latencies = ids.map((id, i) => {
    const { latency } = world.link(ids[i - 1] ?? client ?? id, id)
    return latency.type === 'constant' ? latency.value : null
  })
  return { sent: sentBy(world), latencies, waits: waitsOf(world.now, history?.records ?? []) }
}

/** The number of messages that the servers have sent each other. */
export function sentBy(world: World<Raft>): number {
  const ids = world.ids('server')
  let sent = 0
  for (const from of ids) for (const to of ids) sent += world.link(from, to).sent
  return sent
}

const isRead = (what: unknown): boolean => (what as Operation).command.type === 'get'

export const hasRead = (now: number, history: Seen['history']): boolean =>
  history?.records.some(({ call, what }) => call <= now && isRead(what)) ?? false

/** After a step back in time, the history also holds the future. */
function waitsOf(now: number, records: NonNullable<Seen['history']>['records']): WaitView[] {
  const end = records.findLastIndex(({ call }) => call <= now) + 1
  return records.slice(Math.max(0, end - MOST_WAITS), end).map(({ client, what, call, return: over, outcome }) => ({
    client,
    text: operationText(what as Operation),
    isRead: isRead(what),
    from: call,
    ...(over === null || over > now
      ? { to: null, answered: false }
      : { to: over, answered: (outcome as Outcome).type === 'ok' }),
  }))
}
