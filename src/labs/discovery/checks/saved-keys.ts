import { type ProcessId, type SavedWrite, store, type World } from '../../../kit/index.ts'
import { apply, type Catalog } from '../protocol/registry/catalog.ts'
import type { Discovery } from '../types.ts'

/** How far the registry had come when it confirmed a write. */
type Place = Pick<Catalog, 'index' | 'restores'>

/** A key's value is lost if the newest leader lacks it, as after a restore, or if no registry server has it. */
export const savedKeys = store<Discovery, Place>({
  confirms({ world }, answer) {
    if (answer?.what.type !== 'write' || answer.outcome.verdict !== 'ok') return null
    const catalogs = world.ids('server').flatMap((id) => {
      const state = world.state(id)
      return state?.kind === 'server' ? state.catalog : []
    })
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
      const isIn = ({ catalog }: { catalog: Catalog }) => has(catalog, write)
      if (leaders.some(isIn)) return 'held'
      if (leaders.length === 0 && copies.some(isIn)) return 'unchanged'
      return { promised: isViolation, title: `Lost: ${write.key} = ${write.value}` }
    }
  },
})

/** A server's catalogue after all of its log, from its memory or else from its disk. */
function copyOn(world: World<Discovery>, id: ProcessId) {
  const kept = world.state(id) ?? world.durable(id)
  if (kept?.kind !== 'server') return []
  const changes = kept.log.flatMap((entry) => entry.changes)
  const catalog = changes.reduce((before, change) => apply(before, change, world), kept.base.catalog)
  return { catalog, term: kept.term, leads: 'role' in kept && kept.role === 'leader' }
}

/** Another value in a catalogue that has come further is from a later write, whose client got no answer. */
function has({ keys, index, restores, snapshot }: Catalog, { key, value, data, isLost }: SavedWrite<Place>): boolean {
  const held = keys[key]?.value
  const reached = restores > data.restores ? (snapshot?.index ?? 0) : index
  return held === value || (!isLost && held !== undefined && reached > data.index)
}
