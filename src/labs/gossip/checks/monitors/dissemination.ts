import { type Event, HANDLED, type Micros, monitor, type ProcessId, type World } from '../../../../kit/index.ts'
import { updateText } from '../../protocol/messages.ts'
import { retransmitLimit } from '../../protocol/timing.ts'
import type { Gossip } from '../../types.ts'
import type { Cost, Period } from '../../view-model/view-types.ts'
import { copyTrail, extendTrails, type Trail } from '../../view-model/trails.ts'
import { changedBy } from './memory.ts'

interface Memory {
  /** The largest member count that each server has had since it started. Forgetting members lowers the limit later. */
  counts: Map<ProcessId, number>
  /** The largest multiplier so far, for the same reason. */
  mult: number
  /** By rumour. A server could not keep this, because a crash erases its memory. */
  costs: Map<string, Cost>
  trails: Trail[]
  cutSince: Micros | null
  pastCuts: readonly Period[]
}

export const NO_COST: Cost = { sent: 0, lost: 0 }
const MOST_CUTS = 20

export const boundedRetelling = monitor<
  Gossip,
  Memory,
  { costs: [string, Cost][] } & Pick<Memory, 'pastCuts' | 'trails'>
>({
  name: 'Bounded retelling',
  says: 'No server tells an update more often than the multiplier × ⌈log10(n + 1)⌉ times.',
  source: 'SWIM §4.1; memberlist queue.go',
  on: [...HANDLED, 'sent', 'lost', 'cut', 'mended', 'noted', 'crashed'],
  begin: () => ({
    counts: new Map(),
    mult: 0,
    costs: new Map(),
    trails: [],
    cutSince: null,
    pastCuts: [],
  }),
  copy: (memory) => ({
    ...memory,
    counts: new Map(memory.counts),
    costs: new Map(memory.costs),
    trails: memory.trails.map(copyTrail),
  }),
  shows: ({ costs, pastCuts, trails }) => ({ costs: [...costs], pastCuts, trails }),
  watch(memory, event, world) {
    extendTrails(memory.trails, event, world)
    if (event.type === 'sent' || event.type === 'lost') return countCopy(memory, event)
    if (event.type === 'cut' || event.type === 'mended') return timeCut(memory, world)
    if (event.type === 'noted') return null
    const changed = changedBy(event, world)
    if (changed === null) return null
    const { id, self } = changed
    if (event.type === 'started') memory.counts.delete(id)
    const most = Math.max(memory.counts.get(id) ?? 0, self.members.known)
    memory.counts.set(id, most)
    if (self.news.length + self.events.length === 0) return null
    memory.mult = Math.max(memory.mult, world.configOf(id).retransmitMult)
    const limit = retransmitLimit(memory.mult, most)
    // The updates with the most transmits are last.
    for (const told of [self.news.items.at(-1), self.events.items.at(-1)]) {
      if (told === undefined || told.times <= limit) continue
      const what = updateText(told.update)
      return { text: `${id} has told “${what}” ${told.times} times, where ${limit} are the limit`, nodes: [id] }
    }
    return null
  },
})

/** Anti-entropy goes by stream and never ends, so it is not counted. */
function countCopy({ costs }: Memory, event: Extract<Event<Gossip>, { type: 'sent' | 'lost' }>): null {
  if (event.type === 'sent' ? event.channel === 'stream' : event.why !== 'loss') return null
  const { message, type } = event
  const add = (rumour: string) => {
    const cost = costs.get(rumour) ?? NO_COST
    costs.set(rumour, { ...cost, [type]: cost[type] + 1 })
  }
  if (message.type === 'Rumours') for (const rumour of message.rumours) add(rumour)
  else if ('updates' in message) for (const update of message.updates) if (update.type === 'rumour') add(update.rumour)
  return null
}

function timeCut(memory: Memory, world: World<Gossip>): null {
  if (world.cuts().length > 0) memory.cutSince ??= world.now
  else if (memory.cutSince !== null) {
    memory.pastCuts = [...memory.pastCuts.slice(1 - MOST_CUTS), [memory.cutSince, world.now]]
    memory.cutSince = null
  }
  return null
}
