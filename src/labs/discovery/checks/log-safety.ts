import { type Finding, monitor, type ProcessId, stateOfKind, type World } from '../../../kit/index.ts'
import { termAt } from '../protocol/registry/log.ts'
import type { ServerState } from '../protocol/registry/server-state.ts'
import type { Discovery } from '../types.ts'

/** The entries `first` to `last` of a term are committed. A server whose own term was `knownIn` committed `last`. */
type Committed = Readonly<{ term: number; first: number; last: number; knownIn: number }>

/** Fields are replaced, never changed in place. Its size grows with the terms, not with the entries. */
interface Memory {
  committed: readonly Committed[]
  leaders: Readonly<Record<number, ProcessId>>
  /** A server that has lost its disk, and with it its votes and the entries that it acknowledged. */
  wiped: ProcessId | null
  broken: string | null
}

const fresh = (): Memory => ({ committed: [], leaders: {}, wiped: null, broken: null })

/** Raft's Election Safety and Leader Completeness. */
function checkLeader(memory: Memory, id: ProcessId, self: ServerState): string | null {
  const known = memory.leaders[self.term]
  if (known !== undefined) return known === id ? null : `${known} and ${id} both lead term ${self.term}`
  memory.leaders = { ...memory.leaders, [self.term]: id }
  const lacking = memory.committed.findLast(
    ({ term, last, knownIn }) => knownIn < self.term && last >= self.base.length && termAt(self, last) !== term,
  )
  return lacking === undefined
    ? null
    : `${id} leads term ${self.term} without entry ${lacking.last}, which is committed`
}

/** State Machine Safety. Logs that agree on an entry's term agree up to it, so the last committed entry is enough. */
function checkCommit(memory: Memory, id: ProcessId, self: ServerState): string | null {
  const at = self.commit
  const term = termAt(self, self.commit)
  if (term === -1) return `${id} has lost entry ${at}, which it had committed`
  const own = memory.committed.find((one) => one.term === term)
  if (own !== undefined && own.first <= at && at <= own.last) return null
  const other = memory.committed.find((one) => (one.term < term ? one.last >= at : one.term > term && one.first <= at))
  if (other !== undefined)
    return `${id} commits entry ${at} of term ${term}, which contradicts the committed entries of term ${other.term}`
  const grown =
    own !== undefined && at < own.first
      ? { ...own, first: at }
      : { term, first: own?.first ?? at, last: at, knownIn: self.term }
  memory.committed = [...memory.committed.filter((one) => one !== own), grown]
  return null
}

function check(memory: Memory, id: ProcessId, world: World<Discovery>): Finding | null {
  const self = stateOfKind(world, id, 'server')
  if (self === null || memory.broken !== null) return null
  const text = (self.role === 'leader' ? checkLeader(memory, id, self) : null) ?? checkCommit(memory, id, self)
  memory.broken = text
  return text === null || memory.wiped !== null ? null : { text, nodes: [id] }
}

export const logSafety = monitor<Discovery, Memory>({
  name: 'Log Safety',
  says: 'A term has one leader, every later leader has each committed entry, and no server commits another in its place.',
  source: 'Raft, Figure 3',
  on: ['delivered', 'wiped'],
  begin: fresh,
  watch(memory, event, world) {
    if (event.type === 'delivered') return 'term' in event.message ? check(memory, event.process, world) : null
    const servers = world.ids('server')
    if (event.type !== 'wiped' || !servers.includes(event.process)) return null
    // When no disk is left, a new log begins.
    const isRebuilt = servers.every((id) => world.durable(id) === null)
    Object.assign(memory, isRebuilt ? fresh() : {}, { wiped: event.process })
    return null
  },
  unpromised: ({ wiped }) => (wiped === null ? null : `${wiped} has lost its disk, and Raft relies on every disk`),
  upshot: ({ wiped, broken }) =>
    wiped === null ? null : { held: broken === null, text: broken ?? 'No committed entry was lost.' },
})
