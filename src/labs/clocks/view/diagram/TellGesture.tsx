import { useRef } from 'react'
import { Arrow, clamp, type LabProps, type Point, useDrag } from '../../../../ui/index.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import { selectEvents } from '../selection.ts'
import { clientOf, keyOf } from '../../view-model/words.ts'
import type { Sheet } from './sheet.ts'

export const teller =
  ({ view, world, dispatch }: LabProps<ClocksView>) =>
  (via: string, to: string) => {
    const client = clientOf(world, via)
    if (client !== null) dispatch({ type: 'invoke', client, operation: { type: 'tell', key: keyOf(view), to, via } })
  }

/** A drag from one lane to another sends a message, as the dock does. A click on the background clears the selection. */
export function TellGesture({ sheet, onTell }: { sheet: Sheet; onTell(from: string, to: string): void }) {
  const friendAt = (point: Point): string => {
    const origin = sheet.at(0, 0)
    const lane = Math.round((point[sheet.across] - origin[sheet.across]) / sheet.pitch)
    return sheet.friends[clamp(lane, 0, sheet.friends.length - 1)] as string
  }
  const isAcross = ({ from, to }: Record<'from' | 'to', Point>) => friendAt(from) !== friendAt(to)
  const clear = () => selectEvents([])
  const area = useRef<SVGRectElement>(null)
  const drag = useDrag(area, {
    pick: (target) => target,
    onDrop: (done) => (isAcross(done) ? onTell(friendAt(done.from), friendAt(done.to)) : clear()),
    onClick: clear,
  })
  return (
    <g aria-hidden="true">
      <rect ref={area} {...sheet.frame} fill="transparent" data-drag />
      {drag !== null && isAcross(drag) && <Arrow from={drag.from} to={drag.to} color="var(--accent)" gap={12} />}
    </g>
  )
}
