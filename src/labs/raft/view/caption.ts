import { who } from '../../../kit/index.ts'
import type { Caption } from '../../../ui/index.ts'
import type { RaftView } from '../view-model/view-types.ts'

/** The words of a first visit, before the story begins. Free play has the situation. */
export function caption({ leader, servers }: RaftView): Caption {
  const leading = servers.find(({ id }) => id === leader)
  if (leading === undefined) return { text: 'Nobody leads. The first timer to run out starts an election.' }
  const isOpen = leading.recent.some(({ kind, committed }) => kind === 'write' && !committed)
  return {
    text: `${who(leader)} leads. ${isOpen ? 'It has a write that is not committed yet.' : 'Its heartbeats tell the others that it is alive.'}`,
  }
}
