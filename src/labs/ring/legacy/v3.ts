import type { ProcessId } from '../../../kit/index.ts'
import { leaveRefusal } from '../protocol/membership.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Action } from '../types.ts'

/** Version 3 accepts any action that names a known token or server, in any layout. */
export function refusal(self: ServerState, action: Exclude<Action, { type: 'repair' }>, id: ProcessId): string | null {
  const { view } = self.disk
  if (action.type === 'leave') return leaveRefusal(self, id)
  if (action.type !== 'moveToken')
    return view[action.server] === undefined ? `${action.server} is not in the ring` : null
  const exists = Object.values(view).some(({ tokens }) => tokens.includes(action.token))
  return exists ? null : `there is no token at ${action.token}`
}
