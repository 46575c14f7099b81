import type { RefObject } from 'react'
import { type LabProps, type Point, useDrag } from '../../../../ui/index.ts'
import { placeOfPosition } from '../../protocol/store/positions.ts'
import { act } from '../../view-model/act.ts'
import type { TokenDrag } from '../../view-model/moves.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { positionAt } from '../arcs.ts'

/** Lets marks with `data-token` be dragged to a whole position. A server’s menu and its panel offer the same by keyboard. */
export function useTokenDrag(
  root: RefObject<HTMLElement | null>,
  { view, dispatch }: LabProps<RingLabView>,
): TokenDrag | null {
  const placeOf = (point: Point) => placeOfPosition(positionAt(point, view.size), view.size)
  const drag = useDrag(root, {
    pick(target) {
      const token = Number(target.closest<SVGElement>('[data-token]')?.dataset['token'])
      const server = view.servers[view.coming?.owner[view.coming.at.indexOf(token)] ?? -1]
      return server?.status === 'up' ? { token, server: server.id } : null
    },
    within: () => root.current?.querySelector('.ring-band'),
    onDrop: ({ subject: { server, token }, to }) =>
      dispatch(act(server, { type: 'moveToken', token, to: placeOf(to) })),
  })
  return drag && { ...drag.subject, to: placeOf(drag.to) }
}
