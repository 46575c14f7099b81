import { type ProcessId, SECOND, type Simulation, type World } from '../../../kit/index.ts'
import { lastIndex, lastTerm } from '../protocol/log/entry.ts'
import type { ConfigRequest } from '../protocol/membership/conf-change.ts'
import { membersOf } from '../protocol/membership/config-entry.ts'
import type { ClientState, ServerState } from '../protocol/state.ts'
import type { Command } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'
import { canElect } from './monitors/leader-elected.ts'

/** Ends loss, delay and slowness, and restores the timeouts and the disks with which the run began. */
export function endConditions(simulation: Simulation<Raft>): void {
  const { setup, commands } = simulation.run
  const { network, disk, config } = setup
  const usual = { ...network, loss: 0, duplication: 0, hold: false }
  for (const { command } of commands.slice()) {
    if (command.type === 'link') simulation.apply({ ...command, settings: usual })
    if (command.type === 'slow') simulation.apply({ ...command, factor: 1 })
    if (command.type === 'disk' && command.sync !== undefined) simulation.apply({ ...command, sync: disk.sync })
  }
  simulation.apply({ type: 'network', settings: { ...network, hold: false } })
  const { electionTimeoutMin, electionTimeoutMax, heartbeatInterval } = config
  simulation.apply({ type: 'configure', config: { electionTimeoutMin, electionTimeoutMax, heartbeatInterval } })
}

/** Whether every configuration in a running server's log keeps a majority without this one, even if it gets a vote. */
export function canSpare(world: World<Raft>, gone: ProcessId): boolean {
  return world
    .ids('server')
    .flatMap((id) => serverState(world, id)?.configs ?? [])
    .flatMap(({ config }) => [config.voters, config.outgoing])
    .every((set) => set.length === 0 || set.filter((id) => id !== gone).length >= 2)
}

/**
 * The first problem that remains without faults, loss or a workload, or null. Begun changes must finish, every client
 * must get answers, and a server that is gone for good must be removable. This catches liveness bugs, such as a server
 * that never catches up or never stops retrying.
 */
export function unrecovered(simulation: Simulation<Raft>): string | null {
  simulation.apply({ type: 'network', settings: { loss: 0, duplication: 0 } })
  simulation.apply({ type: 'workload', workload: null })
  // It rightly keeps a newcomer out while a voter is gone.
  if (simulation.config.strictReconfigCheck)
    simulation.apply({ type: 'configure', config: { strictReconfigCheck: false } })
  // A server unaware of its removal would disrupt the others forever (thesis §4.2.3).
  if (simulation.ids('server').some((id) => wasChanged(simulation, id)))
    simulation.apply({ type: 'configure', config: { preVote: true, checkQuorum: true } })
  const problem = unsettled(simulation)
  if (problem !== null || currentLeader(simulation) === null) return problem
  // A backlog of messages may still drain in the first second. A storm goes on.
  return (noisy(simulation) && noisy(simulation)) ?? unanswered(simulation) ?? unremovable(simulation)
}

/** Long enough for a follower that is sent one entry per round trip. */
const MOST_SECONDS = 30

/** Waits until the problem is gone, and returns it if it stays. */
function persisting(simulation: Simulation<Raft>, problem: () => string | undefined): string | null {
  const end = simulation.now + MOST_SECONDS * SECOND
  do {
    writeInNewTerm(simulation)
    simulation.advanceTo(simulation.now + SECOND / 2)
  } while (problem() !== undefined && simulation.now < end)
  return problem() ?? null
}

/** Without the no-op, a leader rightly commits nothing until it has an entry of its own term. */
function writeInNewTerm(simulation: Simulation<Raft>): void {
  const process = currentLeader(simulation)
  if (simulation.config.leaderNoop || process === null) return
  const { log, currentTerm } = serverState(simulation, process) as ServerState
  if (lastTerm(log) === currentTerm) return
  const command = { type: 'put', key: 'first_in_term', value: 'ok' } as const
  simulation.apply({ type: 'act', process, action: { type: 'propose', command, client: '', serial: 0 } })
}

const unsettled = (simulation: Simulation<Raft>) => persisting(simulation, () => wrongNow(simulation)[0])

function wrongNow(simulation: Simulation<Raft>): string[] {
  const up = simulation.ids('server').filter((id) => simulation.status(id) === 'up')
  const leader = currentLeader(simulation)
  if (leader === null) {
    const mayBeStuck = simulation.config.configTakesEffect === 'apply'
    return mayBeStuck && !canElect(simulation, up) ? [] : ['nobody leads']
  }
  const state = serverState(simulation, leader) as ServerState
  return [
    ...restless(leader, state, up),
    ...membersOf(state.config).flatMap((id) => behind(simulation, id, state)),
    // A joint configuration that waits to be left by hand allows no other change.
    ...up.flatMap((id) =>
      serverState(simulation, id)?.joining && state.config.outgoing.length === 0 ? `${id} still asks to join` : [],
    ),
  ]
}

/** Each client writes a key and reads it back. Its retries must find the leader, wherever it asks first. */
function unanswered(simulation: Simulation<Raft>): string | null {
  simulation.apply({ type: 'configure', config: { clientTimeout: MOST_SECONDS * SECOND } })
  const clients = simulation.ids('client')
  for (const client of clients) {
    const key = `last_${client}`
    simulation.apply(invoke(client, { type: 'put', key, value: 'ok' }))
    simulation.apply(invoke(client, { type: 'get', key }))
  }
  const hasRead = (client: ProcessId) => {
    const { command } = (simulation.state(client) as ClientState).last?.what ?? {}
    return command?.type === 'get' && command.key === `last_${client}`
  }
  return persisting(simulation, () => {
    const unserved = clients.filter((id) => !hasRead(id))
    for (const id of unserved) askLeaderInstead(simulation, id)
    return unserved.map((id) => `${id} gets no answer`)[0]
  })
}

const invoke = (client: ProcessId, command: Command) => ({ type: 'invoke', client, operation: { command } }) as const

/** With `strictMembers` a learner refuses a request for good. Its client then reads at the leader. */
function askLeaderInstead(simulation: Simulation<Raft>, client: ProcessId): void {
  const via = currentLeader(simulation)
  if (via === null || !simulation.config.strictMembers) return
  // A learner may not know that it has been removed.
  const hasLearners = simulation.ids('server').some((id) => serverState(simulation, id)?.config.learners.includes(id))
  if (!hasLearners || (simulation.state(client) as ClientState).current !== null) return
  // A retry before the leader has answered would reach the learner again.
  simulation.apply({ type: 'configure', config: { clientRetry: SECOND } })
  simulation.apply({ type: 'invoke', client, operation: { command: { type: 'get', key: `last_${client}` }, via } })
}

/** Like an operator, asks again until the change is done. */
function unremovable(simulation: Simulation<Raft>): string | null {
  const id = simulation.ids('server').find((one) => simulation.status(one) === 'down')
  if (id === undefined) return null
  const problem = persisting(simulation, () => {
    const process = currentLeader(simulation)
    if (process === null) return 'nobody leads'
    const { config } = serverState(simulation, process) as ServerState
    if (!membersOf(config).includes(id)) return undefined
    const request: ConfigRequest =
      config.outgoing.length > 0 ? { op: 'leaveJoint' } : { op: 'simple', changes: [{ type: 'remove', id }] }
    simulation.apply({ type: 'act', process, action: { type: 'changeConfig', ...request } })
    return `${id} cannot be removed`
  })
  return problem ?? unsettled(simulation)
}

function noisy(simulation: Simulation<Raft>): string | null {
  const before = simulation.seq
  simulation.advanceTo(simulation.now + SECOND)
  const events = simulation.seq - before
  const servers = simulation.ids('server')
  const removed = servers.filter((id) => serverState(simulation, id)?.role === 'preCandidate')
  const most = (MOST_EVENTS + PRE_VOTE_EVENTS * removed.length) * servers.length
  return events > most ? `${events} events in a second without requests` : null
}

/** The event limit per server per idle second. Each heartbeat takes five events, including the reply. */
const MOST_EVENTS = 100
/** A removed server that does not know it asks each of the others for a pre-vote, about five times a second. */
const PRE_VOTE_EVENTS = 25

const wasChanged = (simulation: Simulation<Raft>, id: ProcessId): boolean =>
  (serverState(simulation, id)?.configs.at(-1)?.index ?? 0) > 0

function restless(leader: ProcessId, state: ServerState, up: readonly ProcessId[]): string[] {
  const { config, configs, commitIndex, log, transfer, reads, settledConfig } = state
  const promoting = state.promoting.filter((id) => up.includes(id))
  const wrong: [boolean, string][] = [
    [config.autoLeave, 'has not left its joint configuration'],
    // In a joint configuration that waits to be left by hand, promotions wait, too.
    [promoting.length > 0 && config.outgoing.length === 0, `still means to promote ${promoting.join(' ')}`],
    [transfer !== null, `still hands over to ${transfer}`],
    [reads.length > 0, 'still has reads to answer'],
    [commitIndex < lastIndex(log), `has committed ${commitIndex} of ${lastIndex(log)} entries`],
    [settledConfig < (configs.at(-1)?.index ?? 0), 'has not settled its configuration'],
  ]
  return wrong.flatMap(([is, what]) => (is ? [`${leader} ${what}`] : []))
}

function behind(simulation: Simulation<Raft>, id: ProcessId, leader: ServerState): string[] {
  const state = serverState(simulation, id)
  if (state === null) return []
  const same = lastIndex(state.log) === lastIndex(leader.log) && lastTerm(state.log) === lastTerm(leader.log)
  if (!same) return [`${id} ends with entry ${lastIndex(state.log)}, its leader with ${lastIndex(leader.log)}`]
  return state.lastApplied === leader.lastApplied ? [] : [`${id} has applied ${state.lastApplied} entries`]
}
