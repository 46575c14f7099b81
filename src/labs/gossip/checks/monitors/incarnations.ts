import { getOrInsert, HANDLED, monitor, type ProcessId } from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { changedBy } from './memory.ts'

/** The highest incarnation that each server has announced, across restarts. */
type Highest = Map<ProcessId, number>

/** Nobody but a server itself raises its incarnation. */
export const ownIncarnation = monitor<Gossip, Highest>({
  name: 'Own incarnation',
  says: 'Nobody believes a server in an incarnation that it never gave itself: only its own refutation raises it.',
  source: 'SWIM §4.2',
  on: HANDLED,
  begin: () => new Map(),
  watch(memory, event, world) {
    const changed = changedBy(event, world)
    if (changed === null) return null
    const { id, self } = changed
    if (self.incarnation > (memory.get(id) ?? 0)) memory.set(id, self.incarnation)
    // A given table was checked before the run, and the servers in it may not have started yet.
    if (event.type === 'started') return null
    for (const node of self.touched) {
      const held = self.members.get(node)
      const highest = memory.get(node) ?? world.state(node)?.incarnation ?? 0
      if (held === undefined || held.incarnation <= highest) continue
      const text = `${id} holds ${node} in incarnation ${held.incarnation}, and ${node} never went beyond ${highest}`
      return { text, nodes: [id, node] }
    }
    return null
  },
})

/** For each server since its start: the last incarnation that it recorded for each other member. */
type Held = Map<ProcessId, Map<ProcessId, number>>

/** Between restarts, a server never lowers its own incarnation or that of a member it remembers. */
export const incarnationsNeverGoBack = monitor<Gossip, Held>({
  name: 'Incarnations never go back',
  says: 'While a server runs, its own incarnation never falls, nor that of another in its list while it is remembered.',
  source: 'SWIM §4.2',
  on: HANDLED,
  begin: () => new Map(),
  copy: (memory) => new Map([...memory].map(([id, held]) => [id, new Map(held)])),
  watch(memory, event, world) {
    const changed = changedBy(event, world)
    if (changed === null) return null
    const { id, self } = changed
    if (event.type === 'started' || (event.type === 'acted' && event.action.type === 'join')) memory.delete(id)
    if (self.touched.length === 0) return null
    const held = getOrInsert(memory, id, () => new Map())
    for (const node of self.touched) {
      const before = held.get(node) ?? 0
      const now = self.members.get(node)
      if (now === undefined) held.delete(node)
      else held.set(node, now.incarnation)
      if (now === undefined || now.incarnation >= before) continue
      return { text: `${id} goes back from ${node} (${before}) to ${node} (${now.incarnation})`, nodes: [id, node] }
    }
    return null
  },
})
