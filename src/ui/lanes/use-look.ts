import { type MouseEvent, type PointerEvent, type RefObject, useContext, useRef, useState } from 'react'
import type { Point } from '../../base/space-time/plane.ts'
import { nearestTime, type TimeScale, xOf } from '../../base/space-time/time-scale.ts'
import type { Micros } from '../../base/units.ts'
import type { ProcessId } from '../../kernel/types.ts'
import type { Subject } from '../../features/cause/subject.ts'
import type { Lanes, Overview } from '../../features/narration/lanes.ts'
import { AskWhy } from '../ask-why.ts'
import type { Hidden } from './geometry/columns.ts'
import { find, type Found, instantOf, processOf } from './geometry/hit.ts'
import { rowAt, type Rows } from './geometry/rows.ts'
import type { Segment } from './geometry/segments.ts'
import { type GestureHandlers, type Place, usePanZoom } from './use-pan-zoom.ts'
import type { Placed } from './use-moving-parts.ts'

/** The item under the pointer. */
export interface Look {
  point: Point
  at: Micros
  found: Found | null
}

interface Seen extends Pick<GestureHandlers, 'onSeek' | 'onHold' | 'onPan' | 'onZoom'> {
  lanes: Lanes | null
  overview: Overview | null
  dense: boolean
  hidden: Hidden
  rows: Rows
  scale: TimeScale
  /** All lines that are drawn, those of messages under way too. */
  lines: readonly (readonly Segment[])[]
  onSelect(id: ProcessId): void
}

/** So near to the playhead a press takes hold of it. */
const GRIP = 9

/** Tracks the item under the pointer and handles gestures. Attach `area` to the plot and `pointer` to its frame. */
export function useLook(root: RefObject<HTMLElement | null>, placed: RefObject<Placed | null>, seen: Seen) {
  const { rows, scale } = seen
  const area = useRef<HTMLDivElement>(null)
  const [look, setLook] = useState<Look | null>(null)
  const ask = useContext(AskWhy)

  const corner = () => {
    const box = area.current?.getBoundingClientRect()
    return { left: box?.left ?? 0, top: box?.top ?? 0, bottom: box?.bottom ?? 0 }
  }
  /** The scale of the window on screen, in the pointer's coordinates. */
  const onScreen = (): TimeScale => ({ ...scale, ...placed.current?.window, start: corner().left })
  const instantAt = (clientX: number): Micros => Math.round(nearestTime(onScreen(), clientX))
  const lookAt = ({ clientX, clientY }: Place): Look => {
    const { left, top } = corner()
    const at = instantAt(clientX)
    const y = clientY - top
    const isKnown = at <= Math.max(placed.current?.reached ?? 0, placed.current?.now ?? 0)
    const found = clientX >= left && y >= 0 && isKnown ? foundAt(seen, { x: xOf(scale, at), y }) : null
    return { point: { x: clientX, y: clientY }, at, found }
  }
  const isMoving = usePanZoom(root, {
    ...seen,
    instantAt,
    scale: () => scale.k,
    onZoom: (factor, at) => {
      setLook(null)
      seen.onZoom(factor, at)
    },
    isInside: (clientX) => clientX >= corner().left,
    isHandle: ({ clientX, clientY }) => {
      const { top, bottom } = corner()
      return clientY < top || clientY > bottom || Math.abs(clientX - xOf(onScreen(), placed.current?.now ?? 0)) <= GRIP
    },
    onClick: (event, isTouch) => {
      const { found, at } = lookAt(event)
      seen.onSeek((found !== null && instantOf(found)) || at)
      if (isTouch) setLook(null)
      const y = event.clientY - corner().top
      const id = (found === null ? null : processOf(found)) ?? (y < 0 ? undefined : rowAt(rows, y)?.id)
      if (id !== undefined) seen.onSelect(id)
    },
  })
  const pointer = {
    onPointerMove: (event: PointerEvent) => setLook(isMoving() ? null : lookAt(event)),
    onDoubleClick: (event: MouseEvent) => {
      const subject = subjectOf(lookAt(event).found)
      if (subject !== null) ask?.(subject)
    },
    onPointerLeave: () => setLook(null),
  }
  return { area, look, pointer }
}

function foundAt({ lanes, overview, dense, hidden, rows, scale, lines }: Seen, point: Point): Found | null {
  const counts = overview === null ? null : { list: overview.counts, dense, hidden }
  return lanes === null ? null : find(lanes, lines.flat(), rows, scale, point, counts)
}

/** The *Why?* subject of a found item. */
function subjectOf(found: Found | null): Subject | null {
  if (found?.type === 'message') return { type: 'message', id: found.message.id, sentAt: found.message.sentAt }
  if (found?.type !== 'mark' || found.mark.type === 'violation') return null
  const { process, at, type } = found.mark
  return { type: 'mark', process, at, kind: type }
}
