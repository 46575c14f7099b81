import { type Event, who, type WhyNot, type World } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { uncommitted } from './why-not-committed.ts'

/** Explains a client timeout from the state of the server that logged the request. */
export function whyUnanswered(event: Event<Raft>, world: World<Raft>): WhyNot | null {
  if (event.type !== 'completed' || event.outcome.type !== 'unknown') return null
  const id = event.operation
  const place = id.lastIndexOf('#')
  const client = id.slice(0, place)
  const serial = Number(id.slice(place + 1))
  for (const server of world.ids('server')) {
    const state = serverState(world, server)
    if (state === null || state.role !== 'leader') continue
    const entry = state.log.slice().findLast((it) => it.client === client && it.serial === serial)
    if (entry !== undefined && entry.index > state.commitIndex)
      return { question: `Why did ${who(client)} get no answer?`, reasons: uncommitted(world, server, entry) }
  }
  return null
}
