import { obstacle, type ProcessId, type WorldView } from '../../../kit/index.ts'
import type { KeyView, Leg, RequestRoute, RingLabView } from './view-types.ts'

/** What the running servers of one side of a cut can do with a key. */
export function quorumOn(side: readonly ProcessId[], key: KeyView, { servers, sloppy, needs, layout }: RingLabView) {
  const up = servers.filter(({ id, status }) => side.includes(id) && status === 'up')
  const copies = up.filter(({ id }) => key.owners.includes(id)).length
  const spare = up.filter(({ id, member }) => member === 'normal' && !key.owners.includes(id)).length
  const answers = sloppy && layout === 'ring' ? Math.min(key.owners.length, copies + spare) : copies
  return { copies, standIns: answers - copies, canRead: answers >= needs.r, canWrite: answers >= needs.w }
}

/** Where each key has one copy: the servers whose keys the first client cannot get. */
export const unreachableShards = ({ servers, clients, layout, n }: RingLabView, world: WorldView): ProcessId[] =>
  layout === 'replicas' || (layout === 'ring' && n > 1)
    ? []
    : servers
        .slice(0, layout === 'single' ? 1 : undefined)
        .flatMap(({ id, member }) => (member !== 'left' && obstacle(world, clients[0]?.id ?? id, id) ? id : []))

/** A blocked message leaves the stage with the fault that blocked it. */
export const legsOnStage = ({ legs }: RequestRoute, { cuts, processes }: WorldView): Leg[] =>
  legs.filter(({ from, to, blocker }) =>
    blocker === 'cut'
      ? cuts.some((cut) => cut.from === from && cut.to === to)
      : blocker === null || processes.some(({ id, status }) => id === to && status === 'down'),
  )
