import type { ProcessId, World } from '../../../kit/index.ts'
import { rankOf } from '../protocol/placement.ts'
import type { ClientState } from '../protocol/state.ts'
import type { Ring } from '../types.ts'
import { LETTERS } from './circle-view.ts'
import type { ClientView } from './view-types.ts'

export const clientStates = (world: World<Ring>): ClientState[] =>
  world.ids('client').flatMap((id) => {
    const state = world.state(id)
    return state?.kind === 'client' ? [state] : []
  })

export function viewClient(world: World<Ring>, id: ProcessId): ClientView {
  const state = world.state(id)
  if (state?.kind !== 'client')
    return { id, open: 0, text: null, asking: null, receipt: null, written: null, seen: null }
  const { open, receipt, written, sentAt } = state
  const seen = state.seen.get(state.last?.key ?? '') ?? null
  const newest = [...open.values()].at(-1)
  if (newest === undefined) return { id, open: 0, text: null, asking: null, receipt, written, seen }
  const { what, server } = newest
  const text = `${'key' in what ? what.key : what.value} → ${server}`
  return { id, open: open.size, text, asking: { what, server, at: sentAt }, receipt, written, seen }
}

export function sentByLetter(world: World<Ring>): { reads: number; writes: number }[] {
  const sent = Array.from(LETTERS, () => ({ reads: 0, writes: 0 }))
  for (const state of clientStates(world)) {
    for (const [kind, count] of state.sent) {
      const letter = sent[rankOf(kind.slice('get '.length))]
      if (letter !== undefined) letter[kind.startsWith('get') ? 'reads' : 'writes'] += count
    }
  }
  return sent
}
