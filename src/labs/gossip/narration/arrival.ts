import { elapsed, type ProcessId, type World } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import { valueIn } from '../protocol/stamps.ts'
import type { Gossip } from '../types.ts'
import { isLive } from '../view-model/beliefs.ts'
import { roundOf, rumoursOf } from '../view-model/spread.ts'
import { facts } from './payload.ts'

/** Tells a message that brings the newest news to a server, or changes a belief. Repeats and idle probes are routine. */
export function arrival(message: Message, from: ProcessId, to: ProcessId, world: World<Gossip>): string | null {
  const state = world.state(to)
  if (state === null || !isLive(world, to)) return null
  const updates = facts(message) ?? []
  const isNew = (rumour: string) => {
    const { from: teller, heardAt = 0 } = state.rumours.get(rumour) ?? {}
    return teller === from && heardAt >= elapsed(world.clock(to), world.now)
  }
  const learnt = updates.flatMap((one) => (one.type === 'rumour' && isNew(one.rumour) ? one.rumour : []))
  const [newest] = learnt.length === 0 ? [] : rumoursOf(world)
  const heard = newest && state.rumours.get(newest.id)
  if (newest && heard && learnt.includes(newest.id))
    return `${to} hears “${valueIn(newest.id)}” from ${from}${heard.pace.inStep ? `, in round ${roundOf(newest, heard)}` : ''}`
  const changed = state.touched.filter((id) => id !== to)
  const [about] = changed
  if (about === undefined || (updates.length === 0 && message.type !== 'PushPull' && message.type !== 'Counters'))
    return null
  const more = changed.length > 1 ? `, and news of ${changed.length - 1} more` : ''
  return `${to} hears from ${from} that ${about} is ${state.members.get(about)?.standing ?? 'gone'}${more}`
}
