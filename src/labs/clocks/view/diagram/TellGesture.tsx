import { pointer } from 'd3'
import { type PointerEvent, useState } from 'react'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import { select } from '../selection.ts'
import { clientOf, keyOf } from '../words.ts'
import { Arrow } from './Lanes.tsx'
import type { Sheet } from './sheet.ts'

export const teller =
  ({ view, world, dispatch }: LabProps<ClocksView>) =>
  (via: string, to: string) => {
    const client = clientOf(world, via)
    if (client !== null) dispatch({ type: 'invoke', client, operation: { type: 'tell', key: keyOf(view), to, via } })
  }

/** A drag from one lane to another sends a message, as the dock does. A click on the background clears the selection. */
export function TellGesture({ sheet, onTell }: { sheet: Sheet; onTell(from: string, to: string): void }) {
  const [drag, setDrag] = useState<{ from: Point; to: Point } | null>(null)
  const pointOf = (event: PointerEvent): Point => {
    const [x, y] = pointer(event.nativeEvent, event.currentTarget)
    return { x, y }
  }
  const friendAt = ({ x, y }: Point): string => {
    const origin = sheet.at(0, 0)
    const lane = Math.round((sheet.narrow ? x - origin.x : y - origin.y) / sheet.pitch)
    return sheet.friends[clamp(lane, 0, sheet.friends.length - 1)] as string
  }
  const isAcross = drag !== null && friendAt(drag.from) !== friendAt(drag.to)
  return (
    <g aria-hidden="true">
      <rect
        {...sheet.frame}
        fill="transparent"
        onPointerDown={(event) => {
          if (event.button !== 0) return
          event.currentTarget.setPointerCapture(event.pointerId)
          setDrag({ from: pointOf(event), to: pointOf(event) })
        }}
        onPointerMove={(event) => drag !== null && setDrag({ ...drag, to: pointOf(event) })}
        onPointerCancel={() => setDrag(null)}
        onPointerUp={() => {
          if (isAcross) onTell(friendAt(drag.from), friendAt(drag.to))
          else select({ events: [] })
          setDrag(null)
        }}
      />
      {isAcross && <Arrow {...drag} color="var(--accent)" gap={12} />}
    </g>
  )
}
