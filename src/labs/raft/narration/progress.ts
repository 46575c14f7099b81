import { type Event, plural, type ProcessId, say, type Sentence, who, type World } from '../../../kit/index.ts'
import { conflicts } from '../checks/agreement.ts'
import type { Message } from '../protocol/messages.ts'
import type { Note } from '../protocol/notes.ts'
import type { ServerState } from '../protocol/state.ts'
import { commandText } from '../protocol/store.ts'
import { votersOf } from '../protocol/voters.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { operationOf, withFact } from './facts.ts'
import { entryText } from './labels.ts'

/* The steps between a request and its answer. Under a workload they are not told, as they would bury all other lines. */

/** The sends and deliveries that take a request or a lagging follower a step further. */
export function tellProgress(event: Event<Raft>, world: World<Raft>): Sentence | null {
  if (event.type === 'delivered' && event.message.type === 'AppendEntries')
    return tellFollower(event.process, event.from, world)
  if (world.workload !== null) return null
  if (event.type === 'sent') return tellReadSent(event.process, event.to, event.message)
  return event.type === 'delivered' ? tellRequestTaken(event.process, event.message, world) : null
}

/** Only commits of clients' requests are told. */
export function tellCommit(id: ProcessId, note: Note & { type: 'committed' }, world: World<Raft>): Sentence | null {
  const { index, term, entries } = note
  const state = world.workload === null ? serverState(world, id) : null
  const operations = state === null ? [] : operationsBetween(state, index - entries, index)
  if (state === null || operations.length === 0) return null
  const voters = votersOf(state)
  const copies = voters.filter(
    (one) => (one === id ? state.syncedIndex : (state.progress.get(one)?.match ?? 0)) >= index,
  ).length
  const told = say(
    `${who(id)} knows of ${copies} of ${plural(voters.length, 'copy', 'copies')} of entry ${index}, so it is committed`,
    [id],
  )
  return withFact(told, { type: 'committed', index, term, operations })
}

/** The sessions still know the requests whose entries a snapshot has just replaced. */
function operationsBetween({ log, store }: ServerState, after: number, upTo: number): string[] {
  const sessions = [...store.sessions].map(([client, { serial, index }]) => ({ client, serial, index }))
  const all = [...log.slice(after, upTo), ...sessions]
  return [
    ...new Set(all.filter(({ client, index }) => client !== '' && index > after && index <= upTo).map(operationOf)),
  ]
}

function tellRequestTaken(id: ProcessId, message: Message, world: World<Raft>): Sentence | null {
  if (message.type !== 'ClientRequest' && message.type !== 'ReadIndex') return null
  const state = serverState(world, id)
  if (state?.role !== 'leader') return null
  const operation = operationOf(message)
  const name = who(message.client)
  if (state.reads.some((read) => operationOf(read) === operation))
    return withFact(say(`${who(id)} holds ${name}’s read, and checks that it still leads`, [id]), {
      type: 'heldRead',
      operation,
    })
  const advance = world.decision(id)?.advance
  if (advance?.type !== 'logged' || operationOf(advance.entry) !== operation) return null
  const { index, term, command } = advance.entry
  const text = `${who(id)} logs ${name}’s request as entry ${index}: ${entryText(commandText(command))}`
  return withFact(say(text, [id]), { type: 'logged', operation, index, term })
}

function tellReadSent(id: ProcessId, to: ProcessId, message: Message): Sentence | null {
  if (message.type === 'ReadIndex')
    return withFact(say(`${who(id)} asks ${who(to)} for a read index`, [id, to]), {
      type: 'askedIndex',
      operation: operationOf(message),
    })
  if (message.type === 'ReadIndexReply')
    return withFact(say(`${who(id)} gives ${who(to)} the read index ${message.index}`, [id, to]), {
      type: 'gaveIndex',
      operation: operationOf(message),
    })
  if (message.type !== 'ClientReply' || message.served.mode === 'log') return null
  const { serial, served } = message
  const told = say(`${who(id)} reads its own data for ${who(to)}, as of entry ${served.index}`, [id])
  return withFact(told, { type: 'servedRead', operation: operationOf({ client: to, serial }), mode: served.mode })
}

/** A follower can have all committed entries, and still lack the first entry of its leader's term. */
function caughtUpText(id: ProcessId, leader: ProcessId, world: World<Raft>): string {
  const state = serverState(world, id)
  return state !== null && state.log.length > 0 && state.log.length < (serverState(world, leader)?.noopIndex ?? 0)
    ? `${who(id)} has ${who(leader)}’s log up to entry ${state.log.length}`
    : `${who(id)} is up to date with ${who(leader)}`
}

/** A follower has caught up, or is the last within the leader's reach to apply a request. */
function tellFollower(id: ProcessId, leader: ProcessId, world: World<Raft>): Sentence | null {
  const advance = world.decision(id)?.advance
  if (advance?.type !== 'accepted' || (world.workload !== null && !advance.hasCaughtUp)) return null
  const index = appliedByFollowers(leader, world)
  const [conflict] = advance.hasCaughtUp ? conflicts(world, [leader, id]) : []
  if (conflict) return say(`${who(id)} follows ${who(leader)} with a different log: ${conflict}`, [id, leader], 'bad')
  if (advance.hasCaughtUp)
    return withFact(say(caughtUpText(id, leader, world), [id, leader]), { type: 'caughtUp', index })
  const state = index > advance.commitBefore ? serverState(world, id) : null
  if (state === null || operationsBetween(state, advance.commitBefore, index).length === 0) return null
  const text = `Every follower that ${who(leader)} reaches has applied entry ${index}`
  return withFact(say(text, [id, leader]), { type: 'applied', index })
}

function appliedByFollowers(id: ProcessId, world: World<Raft>): number {
  const leader = serverState(world, id)
  if (leader?.role !== 'leader') return 0
  const apart = world.cuts().flatMap(({ from, to }) => (from === id ? to : to === id ? from : []))
  const reached = [...leader.progress.keys()].filter(
    (one) => world.has(one) && world.status(one) === 'up' && !apart.includes(one),
  )
  return Math.min(leader.commitIndex, ...reached.map((one) => serverState(world, one)?.lastApplied ?? 0))
}
