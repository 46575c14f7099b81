import { listOf, whoAll } from '../../../../kit/index.ts'
import type { KeyView, RingLabView } from '../view-types.ts'
import { hasNoRunningOwner } from './cells.ts'
import { arrivedOf } from './transfers.ts'

/** The number in the middle of the ring, with the keys that it counts: those that move, are lost, or are out of reach. */
export function counterOf(view: RingLabView) {
  const { change, keys, lost, servers, removed, n } = view
  if (change) {
    const { transfers: counted, total, byModulo, isRemoval } = change
    const { length: arrived } = arrivedOf(view)
    const noun = n > 1 ? 'copies' : 'keys'
    if (isRemoval) return { counted, noun, ...restored(arrived, counted.length), end: undefined }
    const state = arrived === counted.length ? 'moved' : 'must move'
    const end = byModulo?.[0] && [`modulo would move ${byModulo.length}`, `modulo: ${byModulo.length}`]
    return { counted, count: `${counted.length} of ${total}`, noun, state, end }
  }
  const away = keys.filter((key) => hasNoRunningOwner(key, view))
  const total = new Set([...keys, ...lost].map(({ key }) => key)).size
  const share = (counted: readonly KeyView[]) => ({ counted, count: `${counted.length} of ${total}`, noun: 'keys' })
  if (lost[0]) return { ...share(lost), state: 'lost', end: away[0] && `${away.length} more out of reach` }
  const holders = new Set(away.flatMap(({ copies }) => copies.map(({ server }) => server)))
  const stopped = servers.filter(({ id, status }) => status !== 'up' && holders.has(id) && !removed.includes(id))
  const names = listOf(whoAll(stopped.map(({ id }) => id)), { max: 3 })
  const how = stopped.every(({ status }) => status === stopped[0]?.status) ? stopped[0]?.status : 'not running'
  const end = stopped[0] && `${names} ${stopped.length > 1 ? 'are' : 'is'} ${how}`
  return away[0] ? { ...share(away), state: 'out of reach', end } : null
}

/** A repair is counted against the copies that were missing, not against all copies. */
function restored(arrived: number, missing: number) {
  if (missing === 0) return { count: '0', state: 'to restore' }
  return {
    count: arrived === missing && missing > 1 ? `All ${missing}` : `${arrived} of ${missing}`,
    state: 'restored',
  }
}
