import {
  type EventOf,
  type Finding,
  HANDLED,
  Log,
  monitor,
  plural,
  type ProcessId,
  serialOf,
  who,
  type World,
} from '../../../../kit/index.ts'
import { entryAt } from '../../protocol/log/entry.ts'
import { clusterIdOf, type ForcedCluster, inherits } from '../../protocol/recovery/cluster.ts'
import type { ClientState, ServerState } from '../../protocol/state.ts'
import { type Command, isWrite } from '../../protocol/store.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor, clusterAt, isBetweenClusters } from './memory.ts'

/** A request acknowledged to a client at this log index. */
export interface Promised {
  readonly index: number
  readonly client: ProcessId
  readonly serial: number
  /** The term and server of the acknowledgement. */
  readonly inTerm: number
  readonly by: ProcessId
  readonly cluster: number
  /** Undefined for a request that changed nothing. */
  readonly write: Command | undefined
}

interface Memory {
  promised: Log<Promised>
  leaders: Map<ProcessId, number>
  /** The newest forced cluster. Only its leaders are checked. */
  cluster: ForcedCluster | null
  /** Acknowledged writes that the newest cluster lacks. */
  givenUp: readonly Promised[]
  /** Later writes of an old cluster. They are given up when its last server stops. */
  doomed: readonly Promised[]
  /** How many writes old clusters have acknowledged after a new one was forced. */
  lateWrites: number
}

export const keptPromises = monitor<Raft, Memory, Pick<Memory, 'promised' | 'givenUp' | 'doomed' | 'lateWrites'>>({
  name: 'Kept Promises',
  says: 'What a client was told to be done is in the log of every leader of a later term.',
  source: 'Raft paper §8; Leader Completeness as a client sees it',
  on: [...HANDLED, 'completed', 'crashed'],
  gate: changes,
  begin: () => ({
    promised: new Log(),
    leaders: new Map(),
    cluster: null,
    givenUp: [],
    doomed: [],
    lateWrites: 0,
  }),
  copy: (memory) => ({ ...memory, promised: memory.promised.copy(), leaders: new Map(memory.leaders) }),
  shows: (memory) => memory,
  upshot: ({ givenUp: { length } }) =>
    length === 0 ? null : { held: false, text: `The new cluster lacks ${plural(length, 'acknowledged write')}` },
  unpromised: ({ givenUp }) => (givenUp[0] ? 'Forcing it gave them up. All other writes are still checked.' : null),
  watch(memory, event, world) {
    if (event.type === 'completed') return remember(memory, event, world)
    if (memory.doomed.length > 0) giveUpDoomed(memory, world)
    const at = actor(event, world)
    if (at === null || isBetweenClusters(at, world) || clusterIdOf(at.state) < clusterIdOf(memory)) return null
    if (clusterIdOf(at.state) > clusterIdOf(memory)) {
      const { cluster } = at.state
      Object.assign(memory, {
        cluster,
        leaders: new Map(),
        givenUp: writesLacking(cluster, memory.promised),
        doomed: [],
      })
    }
    if (at.state.role !== 'leader' || memory.leaders.get(at.id) === at.state.currentTerm) return null
    memory.leaders.set(at.id, at.state.currentTerm)
    for (const promise of memory.promised) {
      const broken = brokenBy(at.id, at.state, promise)
      if (broken !== null) return broken
    }
    return null
  },
})

/** Records an acknowledgement. Any existing leader of a later term must have the entry too. */
function remember(memory: Memory, event: EventOf<Raft, 'completed'>, world: World<Raft>): Finding | null {
  const { outcome, process: client, operation } = event
  if (outcome.type !== 'ok' || outcome.served.mode !== 'log') return null
  const { index, term: inTerm } = outcome.served
  const promise = {
    index,
    client,
    serial: serialOf(operation),
    inTerm,
    by: outcome.from,
    cluster: outcome.cluster ?? 0,
    write: isWrite(outcome.result) ? (world.state(client) as ClientState).last?.what.command : undefined,
  }
  memory.promised.append(promise)
  if (promise.cluster < clusterIdOf(memory)) {
    const lacking = writesLacking(memory.cluster, [promise])
    memory.doomed = [...memory.doomed, ...lacking]
    memory.lateWrites += lacking.length
    giveUpDoomed(memory, world)
  }
  for (const id of memory.leaders.keys()) {
    const state = world.state(id)
    if (state?.kind !== 'server' || state.role !== 'leader') continue
    const broken = brokenBy(id, state, promise)
    if (broken !== null) return broken
  }
  return null
}

export const writesLacking = (cluster: ForcedCluster | null, promised: Iterable<Promised>): Promised[] =>
  [...promised].filter((one) => one.write && !inherits(cluster, one.cluster, one.index))

function giveUpDoomed(memory: Memory, world: World<Raft>): void {
  // A server without a log, such as a newcomer, keeps no cluster going.
  const isServing = (id: ProcessId) => world.status(id) !== 'down' && (world.state(id) as ServerState).log.length > 0
  const running = world.ids('server').flatMap((id) => (isServing(id) ? clusterAt(world, id) : []))
  const ended = memory.doomed.filter(({ cluster }) => !running.includes(cluster))
  if (ended.length === 0) return
  memory.doomed = memory.doomed.filter(({ cluster }) => running.includes(cluster))
  memory.givenUp = [...memory.givenUp, ...ended]
}

function brokenBy(id: ProcessId, { currentTerm: term, log, cluster }: ServerState, promise: Promised): Finding | null {
  const { index, client, serial, inTerm, by } = promise
  if (term <= inTerm || index <= log.first || !inherits(cluster, promise.cluster, index)) return null
  const entry = entryAt(log, index)
  if (entry?.client === client && entry.serial === serial) return null
  return {
    text: `${who(id)} leads term ${term} without entry ${index}, which ${who(by)} told ${who(client)} was done in term ${inTerm}`,
    nodes: [id, by, client],
  }
}
