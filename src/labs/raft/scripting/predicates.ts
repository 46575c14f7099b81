import { byPattern, noServerRuns, type Predicate, type ProcessId, type World } from '../../../kit/index.ts'
import { disagreement } from '../checks/agreement.ts'
import { resultText } from '../narration/labels.ts'
import { lastIndex } from '../protocol/log/entry.ts'
import { isMajority } from '../protocol/quorum.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'
import { aliases } from './aliases.ts'
import { logPredicates } from './log-predicates.ts'
import { membershipPredicates } from './membership-predicates.ts'

const corePredicates: readonly Predicate<Raft>[] = byPattern({
  'there is a leader': {
    says: 'Some server that is up leads.',
    holds: (world) => currentLeader(world) !== null,
  },
  'there is a leader in term NUMBER': {
    says: 'Some server leads exactly this term.',
    holds: (world, [term]) =>
      servers(world).some(({ state }) => state.role === 'leader' && state.currentTerm === Number(term)),
  },
  'SERVER is leader': {
    says: 'The server leads the highest term that has a leader.',
    holds: (world, [id]) => currentLeader(world) === id,
  },
  'SERVER thinks it leads': {
    says: 'The server is in the role of leader, of whatever term.',
    holds: (world, [id]) => serverState(world, id)?.role === 'leader',
  },
  'there is a stale leader': {
    says: 'A server believes that it leads, and another leads a later term.',
    holds: (world) => aliases.stale(world) !== null,
  },
  'SERVER is candidate': {
    says: 'The server campaigns.',
    holds: (world, [id]) => serverState(world, id)?.role === 'candidate',
  },
  'there is a candidate': {
    says: 'Some server that is up campaigns.',
    holds: (world) => servers(world).some(({ state }) => state.role === 'candidate'),
  },
  'SERVER is follower': {
    says: 'The server is up and follows.',
    holds: (world, [id]) => serverState(world, id)?.role === 'follower',
  },
  'SERVER has voted for SERVER': {
    says: 'The first, as far as it remembers, has given its vote in its current term to the second.',
    holds: (world, [id, candidate]) => serverState(world, id)?.votedFor === candidate,
  },
  'NUMBER servers are up': {
    says: 'Exactly this many servers run.',
    holds: (world, [count]) => world.ids('server').filter((id) => world.status(id) === 'up').length === Number(count),
  },
  'SERVER is in term NUMBER': {
    says: 'The server’s current term is exactly this.',
    holds: (world, [id, term]) => serverState(world, id)?.currentTerm === Number(term),
  },
  'some server has reached term NUMBER': {
    says: 'A term at least this high has begun.',
    holds: (world, [term]) =>
      world
        .ids('server')
        .some((id) => ((serverState(world, id) ?? world.durable(id))?.currentTerm ?? 0) >= Number(term)),
  },
  'entry NUMBER is committed': {
    says: 'Some server that is up knows the entry at this index to be committed.',
    holds: (world, [index]) => servers(world).some(({ state }) => state.commitIndex >= Number(index)),
  },
  'entry NUMBER is committed everywhere': {
    says: 'Every server is up and knows the entry at this index to be committed.',
    holds: (world, [index]) => {
      const all = servers(world)
      return all.length === world.ids('server').length && all.every(({ state }) => state.commitIndex >= Number(index))
    },
  },
  'SERVER has committed NUMBER entries': {
    says: 'The server’s commitIndex is at least this.',
    holds: (world, [id, count]) => (serverState(world, id)?.commitIndex ?? -1) >= Number(count),
  },
  'SERVER holds NUMBER entries': {
    says: 'The server’s log is at least this long.',
    holds: (world, [id, count]) => {
      const state = serverState(world, id)
      return state !== null && lastIndex(state.log) >= Number(count)
    },
  },
  'key KEY is VALUE on SERVER': {
    says: 'The server has applied this value; `nothing` for an absent key.',
    holds: (world, [key, value, id]) => holdsValue(serverState(world, id), key, value),
  },
  'key KEY is VALUE somewhere': {
    says: 'At least one server that is up has applied this value.',
    vacuous: noServerRuns,
    holds: (world, [key, value]) => countValue(world, key, value) > 0,
  },
  'key KEY is VALUE on a majority': {
    says: 'More than half of all servers have applied this value.',
    holds: (world, [key, value]) => isMajority(countValue(world, key, value), world.ids('server').length),
  },
  'key KEY is VALUE everywhere': {
    says: 'Every server has applied this value.',
    holds: (world, [key, value]) => countValue(world, key, value) === world.ids('server').length,
  },
  'all logs agree': {
    says: 'All servers are up, and their logs hold the same entries. Snapshots are compared by their data.',
    vacuous: (world) =>
      noServerRuns(world) ??
      (servers(world).some(({ state }) => lastIndex(state.log) > 0) ? null : 'all logs are empty'),
    holds: (world) => disagreement(world) === null,
  },
  'OPERATION succeeded': {
    says: 'The operation returned, and was carried out. Operations are numbered by client: c1#2 is c1’s second; or named by `as`.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'ok',
  },
  'OPERATION returned VALUE': {
    says: 'The operation succeeded with this result.',
    holds: (_world, [id, value], seen) => {
      const { outcome } = seen.outcome(id)
      return outcome?.type === 'ok' && resultText(outcome.result) === value
    },
  },
  'OPERATION is unknown': {
    says: 'Its client gave up waiting: the operation may or may not have happened.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'unknown',
  },
  'OPERATION failed': {
    says: 'It was a read, and every server that was asked refused it.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'failed',
  },
})

/** The conditions that scenarios can use. */
export const predicates = [...corePredicates, ...logPredicates, ...membershipPredicates]

function servers(world: World<Raft>): { id: ProcessId; state: ServerState }[] {
  return world.ids('server').flatMap((id) => {
    const state = serverState(world, id)
    return state === null ? [] : [{ id, state }]
  })
}

function countValue(world: World<Raft>, key: string, value: string): number {
  return servers(world).filter(({ state }) => holdsValue(state, key, value)).length
}

function holdsValue(state: ServerState | null, key: string, value: string): boolean {
  return state !== null && (state.store.values.get(key) ?? 'nothing') === value
}
