import { canonical, HANDLED, monitor, type ProcessId, type World } from '../../../kit/index.ts'
import { lookInto } from '../view-model/observe.ts'
import type { Workbench } from '../types.ts'
import { short } from '../narration/labels.ts'
import { replyMonitor, NO_MEMORY } from './reply-monitor.ts'
import { GRACE } from './health.ts'

/** All monitors ask for the same fields, so that one call into the sandbox serves them. */
const FACTS = ['role', 'term', 'commit']

/** The term that this server leads; null if it does not. */
export function termLed(world: World<Workbench>, id: ProcessId): unknown {
  const { role, term } = lookInto(world, id, FACTS)
  return role === 'leader' ? (term ?? 'no term') : null
}

export const oneLeaderATerm = monitor<Workbench, Map<unknown, ProcessId>, number>({
  name: 'One Leader a Term',
  says: 'No two servers have the role “leader” in the same term.',
  source: 'Raft, §5.2: Election Safety',
  on: HANDLED,
  begin: () => new Map(),
  shows: (memory) => new Set(memory.values()).size,
  watch(memory, event, world) {
    if (!('process' in event)) return null
    const id = event.process
    const term = termLed(world, id)
    if (term === null) return null
    const before = memory.get(term) ?? id
    memory.set(term, id)
    return before === id ? null : { text: `${before} and ${id} both lead term ${short(term)}`, nodes: [before, id] }
  },
})

export const aLeaderIsKnown = replyMonitor<null>({
  name: 'A Leader Is Known',
  says: 'Five seconds after the last fault, every server names the current leader and its term.',
  ...NO_MEMORY,
  judge(_own, { body, healthyFor }, world) {
    if (body === null || healthyFor < GRACE) return null
    const { leader, term } = body
    if (typeof leader !== 'string' || !world.ids('server').includes(leader))
      return `asks for the leader and gets ${short(leader)}, which is not a server`
    const leads = termLed(world, leader)
    if (leads === null) return `is told that ${leader} leads, but its role is not “leader”`
    return leads === term ? null : `is told that ${leader} leads term ${short(term)}, but its term is ${short(leads)}`
  },
})

interface Logs {
  /** Each entry that some server has committed, as a text. */
  entries: string[]
  commits: Map<ProcessId, number>
}

export const sameLog = monitor<Workbench, Logs>({
  name: 'Same Log',
  says: 'The first “commit” entries of “log” are the same on all servers, for ever.',
  source: 'Raft, §5.4: State Machine Safety',
  on: HANDLED,
  begin: () => ({ entries: [], commits: new Map() }),
  copy: ({ entries, commits }) => ({ entries: entries.slice(), commits: new Map(commits) }),
  watch(memory, event, world) {
    if (!('process' in event)) return null
    const id = event.process
    if (event.type === 'started') memory.commits.delete(id)
    const { commit } = lookInto(world, id, FACTS)
    const before = memory.commits.get(id) ?? 0
    if (typeof commit !== 'number' || commit <= before) return null
    memory.commits.set(id, commit)
    const { log } = lookInto(world, id, ['log'], before)
    if (!Array.isArray(log) || log.length < commit - before)
      return { text: `${id} has committed ${commit} entries, but its log is shorter`, nodes: [id] }
    for (let i = before; i < commit; i++) {
      const entry = canonical(log[i - before])
      memory.entries[i] ??= entry
      if (memory.entries[i] !== entry)
        return {
          text: `${id} commits ${short(entry, 120)} as log[${i}], but ${short(memory.entries[i], 120)} was committed there`,
          nodes: [id],
        }
    }
    return null
  },
})
