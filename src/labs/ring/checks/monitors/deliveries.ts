import type { Event, ProcessId, World } from '../../../../kit/index.ts'
import type { RingChange } from '../../protocol/state.ts'
import { items, type Shelf } from '../../protocol/store/shelf.ts'
import { valuesOf } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { diskOf, serverState } from '../../view-model/cluster.ts'
import { allKeys } from '../../view-model/key-view.ts'
import type { Repair } from '../../view-model/view-types.ts'

/** How copies have travelled or vanished, which the present disks do not tell. */
export interface Deliveries {
  /** The latest change of the ring, after those that it overlaps. */
  changes: readonly RingChange[]
  /** The keys that each server held when it began, if it is a removal. */
  held: ReadonlyMap<ProcessId, ReadonlySet<string>> | null
  repairs: readonly Repair[]
  /** Each server's keys at its latest crash. A wipe is reported only after they are gone. */
  crashed: Readonly<Record<ProcessId, Shelf | undefined>>
  /** The keys whose last copy was wiped. */
  wiped: readonly string[]
}

export const NO_DELIVERIES: Deliveries = { changes: [], held: null, repairs: [], crashed: {}, wiped: [] }

const MOST_REPAIRS = 8

export function deliveriesAfter(last: Deliveries, event: Event<Ring>, world: World<Ring>): Deliveries {
  if (event.type === 'commanded' || event.type === 'invoked') return last.repairs[0] ? { ...last, repairs: [] } : last
  if (event.type === 'crashed')
    return { ...last, crashed: { ...last.crashed, [event.process]: diskOf(world, event.process)?.shelf } }
  if (event.type === 'wiped') return withWipe(last, last.crashed[event.process], world)
  if (event.type !== 'noted') return last
  const { note, process } = event
  switch (note.type) {
    case 'healed':
      return withRepair(last, { from: note.from, to: process, keys: note.keys, by: 'anti-entropy' })
    case 'handedBack':
      return withRepair(last, { from: process, to: note.to, keys: note.keys, by: 'hint' })
    case 'repaired':
      return note.servers.reduce(
        (all, to) => withRepair(all, { from: process, to, keys: [note.key], by: 'read' }),
        last,
      )
    case 'joining':
    case 'leaving':
    case 'movedToken':
    case 'removed': {
      const change = serverState(world, process)?.changed
      if (!change) return last
      const others = last.changes.filter(({ server }) => server !== change.server)
      const overlaps = others.some(({ server }) => serverState(world, server)?.moving)
      const held = note.type === 'removed' ? heldKeys(world) : null
      return { ...last, changes: [...(overlaps ? others : []), change], held }
    }
    default:
      return last
  }
}

const withRepair = (last: Deliveries, repair: Repair): Deliveries => ({
  ...last,
  repairs: [...last.repairs.slice(1 - MOST_REPAIRS), repair],
})

function withWipe(last: Deliveries, shelf: Shelf | undefined, world: World<Ring>): Deliveries {
  if (shelf === undefined) return last
  const known = new Set([...allKeys(world), ...last.wiped])
  const gone = [...items(shelf)].filter(({ key, versions }) => !known.has(key) && valuesOf(versions).length > 0)
  return { ...last, wiped: [...last.wiped, ...gone.map(({ key }) => key)] }
}

const heldKeys = (world: World<Ring>): Deliveries['held'] =>
  new Map(
    world.ids('server').map((id) => {
      const disk = diskOf(world, id)
      return [id, new Set(disk ? Array.from(items(disk.shelf), ({ key }) => key) : [])]
    }),
  )
