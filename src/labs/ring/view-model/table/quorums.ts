import type { ProcessId } from '../../../../kit/index.ts'
import { covers, sameDot } from '../../protocol/store/versions.ts'
import { setsOf, updatedSince } from '../focus.ts'
import { copyOf } from '../standing.ts'
import type { KeyView, RingLabView } from '../view-types.ts'

/** The servers that confirmed a key's last write, or answered the last read after it. */
export interface Quorum {
  type: 'write' | 'read'
  client: ProcessId
  /** What was written or read. Undefined until the client has its answer. */
  values: readonly string[] | undefined
  servers: readonly ProcessId[]
  /** The servers that answered a read, and have since got a version that the read did not return. */
  updated: readonly ProcessId[]
}

export function quorumsOf(key: KeyView, view: RingLabView): Quorum[] {
  const isWaiting = (client: ProcessId) => view.clients.some(({ id, asking }) => id === client && asking !== null)
  const request =
    view.requests.find(
      (one) => one.key.key === key.key && one.coordinator !== null && !one.replied && isWaiting(one.client),
    ) ?? null
  const { written, read } = setsOf(view, { key, request })
  const receipts = view.clients
    .flatMap((client) => [client.written, client.receipt].flatMap((one) => (one ? { ...one, client: client.id } : [])))
    .filter(({ what }) => 'key' in what && what.key === key.key)
    .toSorted((a, b) => b.at - a.at)
  const quorum = (type: Quorum['type'], servers: readonly ProcessId[]): Quorum[] => {
    if (request?.type === type) return [{ type, client: request.client, values: undefined, servers, updated: [] }]
    const receipt = receipts.find(({ outcome }) => outcome.type === (type === 'write' ? 'written' : 'read'))
    if (receipt === undefined || servers.length === 0) return []
    const { client, what, outcome } = receipt
    return [
      {
        type,
        client,
        servers,
        updated: type === 'read' ? updatedSince(view, { key, request }) : [],
        values: outcome.type === 'read' ? outcome.values : what.type === 'put' ? [what.value] : [],
      },
    ]
  }
  // A later write that was never confirmed may have replaced the confirmed one, whose marks would seem to be its own.
  const write = receipts.find(({ outcome }) => outcome.type === 'written')
  const dot =
    request?.type !== 'write' && write !== receipts[0] && write?.outcome.type === 'written' && write.outcome.dot
  const isReplaced =
    dot &&
    key.copies.some(
      ({ versions: { clock, siblings } }) => covers(clock, dot) && !siblings.some((one) => sameDot(one.dot, dot)),
    )
  return [...(isReplaced ? [] : quorum('write', written)), ...quorum('read', read)]
}

/** Whether every read meets every confirmed write, or else why not. */
export function overlapVerdictOf(view: RingLabView) {
  const { n, sloppy, keys, servers } = view
  const { r, w } = view.needs
  if (n === 1) return 'single'
  if (view.lost.length > 0) return 'lost'
  if (Math.max(r, w) > servers.filter(({ member }) => member !== 'left').length) return 'fewServers'
  if (r + w <= n) return 'small'
  if (sloppy) return 'sloppy'
  if (keys.some((key) => key.owners.filter((id) => copyOf(key, id) === null).length >= r)) return 'uncopied'
  return weakWriteOf(view) === undefined ? 'certain' : 'earlier'
}

/** A write that was confirmed under a lower W, and that R of its key's owners still lack, although W + R > N. */
export function weakWriteOf({ clients, keys, needs, n, sites }: RingLabView) {
  if (sites) return undefined
  return clients
    .flatMap(({ written }) => {
      const key = keys.find((one) => written && 'key' in written.what && one.key === written.what.key)
      if (key === undefined || written?.outcome.type !== 'written') return []
      const { acks, dot } = written.outcome
      return { key: key.key, acks, lacking: key.owners.filter((id) => !covers(copyOf(key, id)?.clock ?? {}, dot)) }
    })
    .find(({ acks, lacking }) => needs.w + needs.r > n && acks.length < needs.w && lacking.length >= needs.r)
}
