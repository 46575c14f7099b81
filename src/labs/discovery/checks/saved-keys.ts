import { type ProcessId, type SavedWrite, stateOfKind, store, type World } from '../../../kit/index.ts'
import { apply, type Catalog, type Change } from '../protocol/registry/catalog.ts'
import type { Discovery } from '../types.ts'

/** How far the registry had come when it confirmed a write. */
type Place = Pick<Catalog, 'index' | 'restores'>

/** A key's value is lost if the newest leader lacks it, as after a restore, or if no registry server has it. */
export const savedKeys = store<Discovery, Place>({
  confirms({ world }, answer) {
    if (answer?.what.type !== 'write' || answer.outcome.verdict !== 'ok') return null
    const catalogs = world.ids('server').flatMap((id) => stateOfKind(world, id, 'server')?.catalog ?? [])
    const { index = 0, restores = 0 } = catalogs.toSorted((a, b) => b.index - a.index)[0] ?? {}
    return answer.what.changes.flatMap((change) =>
      // A lease or another writer may rightly take a key away, or keep it.
      change.type === 'put' && change.lease === undefined && !change.ifAbsent
        ? { key: change.key, value: change.value, data: { index, restores } }
        : [],
    )
  },
  endangers({ event }) {
    if (event.type === 'noted') return event.note.type === 'elected' || event.note.type === 'restored' ? 'all' : null
    return event.type === 'crashed' || event.type === 'wiped' ? 'all' : null
  },
  inspect({ world, isViolation }) {
    const copies = world.ids('server').flatMap((id) => copyOn(world, id))
    const newest = Math.max(...copies.map(({ term }) => term))
    const leaders = copies.filter(({ term, leads }) => leads && term === newest)
    return (write) => {
      const isIn = (copy: Copy) => has(copy, write)
      if (leaders.some(isIn)) return 'held'
      if (leaders.length === 0 && copies.some(isIn)) return 'unchanged'
      return { promised: isViolation, title: `Lost: ${write.key} = ${write.value}` }
    }
  },
})

interface Copy {
  catalog: Catalog
  /** Those of its log, which may be compacted. */
  changes: readonly Change[]
  term: number
  leads: boolean
}

/** A server's catalogue after all of its log, from its memory or else from its disk. */
function copyOn(world: World<Discovery>, id: ProcessId): Copy | [] {
  const kept = world.state(id) ?? world.durable(id)
  if (kept?.kind !== 'server') return []
  const changes = kept.log.flatMap((entry) => entry.changes)
  const catalog = changes.reduce((before, change) => apply(before, change, world), kept.base.catalog)
  return { catalog, changes, term: kept.term, leads: 'role' in kept && kept.role === 'leader' }
}

/** Another value is from a later write, whose client got no answer, or else a restore has brought it back. */
function has({ catalog, changes }: Copy, { key, value, data, isLost }: SavedWrite<Place>): boolean {
  const held = catalog.keys[key]?.value
  if (held === value) return true
  if (isLost || held === undefined) return false
  const placeOf = (put: string | null) =>
    changes.findLastIndex((change) => change.type === 'put' && change.key === key && change.value === put)
  if (placeOf(value) >= 0) return placeOf(held) > placeOf(value)
  return catalog.index > data.index && (catalog.restores === data.restores || placeOf(held) >= 0)
}
