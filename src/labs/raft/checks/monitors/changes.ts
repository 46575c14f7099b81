import { gate, type ProcessId } from '../../../../kit/index.ts'
import type { Entry } from '../../protocol/log/entry.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Raft } from '../../types.ts'
import { actor } from './memory.ts'
import { HANDLED_OR_WIPED } from './witness.ts'

/** The fields of a server that monitors check, as of its last handler. */
interface Seen {
  role: ServerState['role']
  term: number
  lastIndex: number
  last: Entry | undefined
  commitIndex: number
  lastApplied: number
  config: ServerState['config']
  configs: ServerState['configs']
  votes: number
}

/**
 * Lets monitors run only after a start, a wipe or a change of a server, because most messages are heartbeats that change
 * nothing. Entries are unique objects, so comparing a log's last entry is enough.
 */
export const changes = gate<Raft, Map<ProcessId, Seen>>({
  on: HANDLED_OR_WIPED,
  begin: () => new Map(),
  copy: (servers) => new Map(Array.from(servers, ([id, seen]) => [id, { ...seen }])),
  forget(servers, event) {
    if ('process' in event) servers.delete(event.process)
  },
  opens(servers, event, world) {
    const at = actor(event, world)
    if (at === null) return event.type === 'wiped'
    const { id, state } = at
    const seen = servers.get(id)
    if (seen === undefined) {
      servers.set(id, seenOf(state))
      return true
    }
    return differs(seen, state)
      ? take(seen, state)
      : event.type === 'started' || (state.cluster !== null && event.type === 'synced')
  },
})

function differs(seen: Seen, state: ServerState): boolean {
  return (
    seen.commitIndex !== state.commitIndex ||
    seen.lastApplied !== state.lastApplied ||
    seen.lastIndex !== state.log.length ||
    seen.last !== state.log.last() ||
    seen.role !== state.role ||
    seen.term !== state.currentTerm ||
    seen.votes !== state.votesGranted.length ||
    seen.config !== state.config ||
    seen.configs !== state.configs
  )
}

function take(seen: Seen, state: ServerState): true {
  seen.role = state.role
  seen.term = state.currentTerm
  seen.lastIndex = state.log.length
  seen.last = state.log.last()
  seen.commitIndex = state.commitIndex
  seen.lastApplied = state.lastApplied
  seen.config = state.config
  seen.configs = state.configs
  seen.votes = state.votesGranted.length
  return true
}

function seenOf(state: ServerState): Seen {
  const { role, currentTerm: term, log, commitIndex, lastApplied, config, configs, votesGranted } = state
  const votes = votesGranted.length
  return { role, term, lastIndex: log.length, last: log.last(), commitIndex, lastApplied, config, configs, votes }
}
