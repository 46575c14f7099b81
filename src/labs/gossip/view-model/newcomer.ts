import { type Command, type Event, type ProcessId, SECOND, type World } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { beliefOf, holdsBeliefs, MAX_MATRIX, seedsIn } from './beliefs.ts'
import type { Call, JoinTrail, NewcomerView } from './view-types.ts'

/** These may help a join along. Any other command changes the subject. */
const REPAIRS = new Set<Command<Gossip>['type']>(['mend', 'restart', 'resume', 'message'])

/** Adds an event to the trail. */
export function followJoin(trail: JoinTrail | null, event: Event<Gossip>, world: World<Gossip>): JoinTrail | null {
  if (event.type === 'commanded') {
    const { command, at } = event
    const overlaps = trail?.isDone === false ? [...trail.overlaps.slice(-1), trail.id] : []
    if (command.type === 'join' && world.config.detector === 'swim')
      return { id: command.process.id, overlaps, begunAt: at, spreadAt: at, isDone: false, calls: [], listed: null }
    return REPAIRS.has(command.type) && !trail?.isDone ? trail : null
  }
  if (trail === null || event.type === 'invoked' || event.type === 'refused') return null
  if (event.type === 'noted' && event.note.type === 'believes' && event.note.node === trail.id) {
    if (trail.isDone || event.note.before !== 'unknown') return trail
    const knows = (id: ProcessId) => !holdsBeliefs(world.state(id)) || beliefOf(world, id, trail.id) !== 'unknown'
    return { ...trail, spreadAt: event.at, isDone: world.ids('server').every(knows) }
  }
  return event.type === 'delivered' || event.type === 'lost' ? followMessage(trail, event, world) : trail
}

function followMessage(
  trail: JoinTrail,
  event: Extract<Event<Gossip>, { type: 'delivered' | 'lost' }>,
  world: World<Gossip>,
): JoinTrail {
  const { seq, at, process, message } = event
  const add = (from: ProcessId, to: ProcessId, outcome: Call['outcome']): JoinTrail =>
    world.ids('server').length > MAX_MATRIX || trail.calls.some((one) => one.to === to && one.outcome === 'useful')
      ? trail
      : { ...trail, calls: [...trail.calls.filter((one) => one.to !== to), { seq, at, from, to, outcome }] }
  const isExchange = process === trail.id && message.type === 'PushPull' && trail.listed === null
  if (event.type === 'lost')
    return isExchange ? add(process, event.to, event.why === 'cut' || event.why === 'down' ? event.why : 'lost') : trail
  if (isExchange) return { ...trail, listed: { from: event.from, at } }
  return process !== trail.id && world.state(process)?.touched.includes(trail.id)
    ? add(event.from, process, 'useful')
    : trail
}

/** A finished join keeps the stage this long. */
const STAYS = 5 * SECOND

export function viewNewcomer(trail: JoinTrail | null, world: World<Gossip>): NewcomerView | null {
  if (trail === null || (trail.isDone && world.now - trail.spreadAt > STAYS)) return null
  const knowersOf = (id: ProcessId) => {
    const all = world.ids('server').filter((one) => one !== id && holdsBeliefs(world.state(one)))
    return { id, knownTo: all.filter((one) => beliefOf(world, one, id) !== 'unknown'), of: all.length }
  }
  return { ...trail, ...knowersOf(trail.id), seeds: seedsIn(world, trail.id), others: trail.overlaps.map(knowersOf) }
}
