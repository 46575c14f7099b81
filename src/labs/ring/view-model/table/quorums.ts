import type { ProcessId } from '../../../../kit/index.ts'
import { covers, sameDot } from '../../protocol/store/versions.ts'
import { setsOf } from '../focus.ts'
import { copyOf } from '../standing.ts'
import type { KeyView, RingLabView } from '../view-types.ts'

/** The servers that confirmed a key's last write, or answered the last read after it. */
export interface Quorum {
  type: 'write' | 'read'
  client: ProcessId
  /** What was written or read. Undefined until the client has its answer. */
  values: readonly string[] | undefined
  servers: readonly ProcessId[]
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
    if (request?.type === type) return [{ type, client: request.client, values: undefined, servers }]
    const receipt = receipts.find(({ outcome }) => outcome.type === (type === 'write' ? 'written' : 'read'))
    if (receipt === undefined || servers.length === 0) return []
    const { client, what, outcome } = receipt
    return [
      {
        type,
        client,
        servers,
        values: outcome.type === 'read' ? outcome.values : what.type === 'put' ? [what.value] : [],
      },
    ]
  }
  // A read may return a later write that was never confirmed. The confirmed one then explains nothing.
  const [latest, write] = [receipts[0]?.outcome, receipts.find(({ outcome }) => outcome.type === 'written')?.outcome]
  const isReplaced =
    request === null &&
    latest?.type === 'read' &&
    write?.type === 'written' &&
    covers(latest.versions.clock, write.dot) &&
    !latest.versions.siblings.some(({ dot }) => sameDot(dot, write.dot))
  return [...(isReplaced ? [] : quorum('write', written)), ...quorum('read', read)]
}

/** Whether every read meets every confirmed write, or else why not. */
export function overlapOf({ n, needs: { r, w }, sloppy, keys, servers }: RingLabView) {
  if (n === 1) return 'single'
  if (Math.max(r, w) > servers.filter(({ member }) => member !== 'left').length) return 'fewServers'
  if (r + w <= n) return 'small'
  if (sloppy) return 'sloppy'
  return keys.some((key) => key.owners.filter((id) => copyOf(key, id) === null).length >= r) ? 'uncopied' : 'certain'
}
