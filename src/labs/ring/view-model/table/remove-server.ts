import { type Control, obstacle, type ProcessId, type WorldView, who } from '../../../../kit/index.ts'
import { UNDER_WAY } from '../../protocol/membership.ts'
import { act } from '../act.ts'
import type { RingLabView, ServerView } from '../view-types.ts'

/** A running server leaves, and a crashed one is removed by another. Its clients turn to a server that stays. */
export function removeServer(view: RingLabView, world: WorldView): Control {
  const options = view.servers
    .filter(({ member }) => member !== 'left')
    .map((server) => {
      const { id, status } = server
      const by = removerOf(view, id)
      const isDown = status === 'down'
      return {
        value: id,
        label: `Remove ${who(id)}`,
        on: null,
        title: isDown ? 'It is down, and cannot hand over its keys' : undefined,
        disabled: isDown ? whyNotRemove(view, server, by) : whyNotLeave(view, server),
        commands: [
          ...clientMoves(view, world, server),
          isDown ? act(by?.id ?? id, { type: 'remove', server: id }) : act(id, { type: 'leave' }),
        ],
      }
    })
  return { type: 'menu', id: 'remove-server', label: 'Remove a server', value: '', options }
}

/** Sends the clients of a departing server to one that stays, but not across a cut. */
export function clientMoves(view: RingLabView, world: WorldView, { id, status }: ServerView) {
  const to = removerOf(view, id)?.id
  if (to === undefined || (status !== 'down' && obstacle(world, id, to) !== null)) return []
  return world.processes
    .filter(({ beside }) => beside === id)
    .map((client) => ({ type: 'move', process: client.id, beside: to }) as const)
}

export function whyNotLeave(view: RingLabView, { id, status, member, moving }: ServerView): string | null {
  const fixed = WHY_FIXED[view.layout]
  if (fixed !== null) return fixed
  if (status !== 'up') return `${who(id)} is ${status}: a server hands its ranges on itself`
  if (moving !== null) return `${who(id)} is ${UNDER_WAY[moving.type]}`
  if (member === 'left') return `${who(id)} ${view.removed.includes(id) ? 'was removed' : 'has left'}`
  return view.servers.filter((server) => server.member === 'normal').length < 2 ? `${who(id)} is the last server` : null
}

export function whyNotRemove(view: RingLabView, server: ServerView, by: ServerView | undefined): string | null {
  const fixed = WHY_FIXED[view.layout]
  if (fixed !== null) return fixed
  if (server.status !== 'down') return `${who(server.id)} runs: let it leave`
  if (server.member === 'left' || server.member === null) return `${who(server.id)} is not in the ring`
  return by === undefined ? 'no other server is up' : null
}

/** The server that removes a dead one from the ring: the first running member. */
export const removerOf = (view: RingLabView, id: ProcessId): ServerView | undefined =>
  view.servers.find((server) => server.id !== id && server.status === 'up' && server.member === 'normal')

/** Why servers cannot join or leave in each layout, or null. */
const WHY_FIXED = {
  ring: null,
  single: 'one server holds everything: there is nothing to hand over to',
  replicas: 'the copies of a leader are fixed when the run begins',
  ranges: 'ranges are fixed when the run begins: another number of servers would move nearly every key',
}
