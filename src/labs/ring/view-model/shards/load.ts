import { type Micros, plural, type ProcessId, type Seen, type World } from '../../../../kit/index.ts'
import type { Operation, Outcome } from '../../protocol/operations.ts'
import { covers } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import type { EndedRequest, KeyView, RingLabView } from '../view-types.ts'

const RECENT = 60
/** A request that times out ends long after later ones, so this many are searched. */
const SEARCHED = 400
/** A server is hot above this multiple of an even share. Among 60 requests, chance alone seldom gets there. */
const HOT = 1.6
const LEAST_SHARE = 5

/** The clients' history outlasts a crash, so it compares all servers over the same period. */
export function recentRequests(
  { now, config }: World<Ring>,
  history: Seen['history'],
  keys: readonly KeyView[],
): EndedRequest[] {
  const records = history?.records ?? []
  const end = records.findLastIndex(({ call }) => call <= now) + 1
  return records
    .slice(Math.max(0, end - SEARCHED), end)
    .filter((record) => record.return !== null && record.return <= now)
    .toSorted((a, b) => (a.returnSeq ?? 0) - (b.returnSeq ?? 0))
    .slice(-RECENT)
    .map(({ what, outcome }) => {
      const asked = what as Operation
      const key = asked.type === 'find' ? null : asked.key
      const isWrite = asked.type === 'put' || asked.type === 'delete'
      const stored = keys.find((one) => one.key === key)
      const servers = serversOf(outcome as Outcome, stored)
      const [owner = null, ...others] = stored?.owners ?? []
      const needsOwner = others.length === 0 || (isWrite && config.layout === 'replicas')
      return { key, isWrite, servers, missed: servers.length === 0 && needsOwner ? owner : null }
    })
}

/** A replica may store a write after the client has its answer. */
function serversOf(outcome: Outcome, key: KeyView | undefined): readonly ProcessId[] {
  if (outcome.type !== 'written') return 'from' in outcome ? outcome.from : []
  const copies = key !== undefined && key.owners.length > 1 ? key.copies : []
  const holders = copies.flatMap(({ server, versions }) => (covers(versions.clock, outcome.dot) ? server : []))
  return [...new Set([...outcome.acks, ...holders])]
}

/** A failed request counts as work, so that one server's crash does not make the others look hot. */
export const evenShare = (requests: readonly EndedRequest[], count: number): number =>
  requests.reduce((sum, { servers }) => sum + Math.max(1, servers.length), 0) / count

/** The server with most of the work that can be shared. Every replica stores every write, so there only reads count. */
export function busiestOf({ recent, servers, layout }: Pick<RingLabView, 'recent' | 'servers' | 'layout'>) {
  const shared = recent.filter(({ isWrite }) => layout !== 'replicas' || !isWrite)
  const loads = servers.map(({ id }) => shared.filter((one) => one.servers.includes(id) || one.missed === id).length)
  const most = Math.max(...loads)
  const even = evenShare(shared, servers.length)
  const isHot = layout !== 'single' && even >= LEAST_SHARE && most > even * HOT
  return { server: servers[loads.indexOf(most)], most, even, total: shared.length, isHot }
}

/** Any replica could have served a read, so a failed one is on no pile, and is counted apart from the writes. */
export function failuresText(failed: readonly EndedRequest[]): string {
  const writes = failed.filter(({ isWrite }) => isWrite).length
  const reads = failed.length - writes
  return [writes > 0 && plural(writes, 'write'), reads > 0 && plural(reads, 'read')].filter(Boolean).join(' and ')
}

/** Stored keys would stay behind, so the run is repeated with the new ranges. The inputs tell that to the headline. */
export const newRanges = (splitAt: string, at: Micros) => ({
  begin: { config: { splitAt }, replay: true },
  inputs: { replayed: 'splitAt', replayedAt: `${at}` },
})
