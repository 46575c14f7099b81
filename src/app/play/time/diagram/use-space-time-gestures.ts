import { type RefObject, useEffect, useState } from 'react'
import { type Interval, zoomed } from '../../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../../base/units.ts'
import type { ProcessId } from '../../../../kernel/types.ts'
import { panned } from '../../../../ui/lanes/geometry/window.ts'
import { actions } from '../../../core/actions.ts'
import { cursor } from '../../../core/time/playback.ts'
import { useStore } from '../../../core/store.ts'
import { letGo } from '../../../inspect/move/move-controller.ts'
import { follow, shownSpan, showWhole, useDiagramView, zoomBy } from './diagram-view.ts'
import type { WindowKey } from '../../../frame/dock/space-time-keys.ts'
import { contains } from './space-time-window.ts'
import { flushSeek, seekSoon } from '../../../frame/dock/seek-soon.ts'

/**
 * Stable pointer and key handlers for the diagram. `visible` is the window, `held` is true while the
 * playhead is dragged, and `drawing` draws an instant.
 */
export function useSpaceTimeGestures(
  visible: RefObject<Interval>,
  held: RefObject<boolean>,
  drawing: RefObject<(now: Micros) => void>,
) {
  const [gestures] = useState(() => ({
    onSeek: seekSoon,
    onSelect: (id: ProcessId) => actions.select(id),
    onHold(now: boolean) {
      held.current = now
      // Flush the pending seek, so that it precedes the next action, such as Play.
      if (!now) flushSeek()
    },
    onPan(by: Micros) {
      letGo('timeline')
      const { playing, reached } = useStore.getState()
      const now = cursor.now()
      visible.current = panned(visible.current, by, Math.max(reached, now))
      if (playing || !contains(visible.current, now)) useDiagramView.setState({ pinned: true })
      drawing.current(now)
    },
    onZoom(factor: number, at: Micros) {
      letGo('timeline')
      const { playing, speed } = useStore.getState()
      const now = cursor.now()
      zoomBy(factor)
      const view = useDiagramView.getState()
      if (playing && !view.pinned) return
      visible.current = zoomed(visible.current, shownSpan(view, speed), at)
      if (!contains(visible.current, now)) useDiagramView.setState({ pinned: true })
    },
  }))
  // The visible window lives in a ref, so apply view changes to it directly.
  useEffect(() => {
    return useDiagramView.subscribe(({ along, zoom }, before) => {
      if (zoom !== before.zoom) letGo('timeline')
      const { from, to } = visible.current
      if (along === before.along) drawing.current(cursor.now())
      else gestures.onPan((along - before.along) * (to - from))
    })
  }, [gestures, visible, drawing])
  const turn = (change: WindowKey) => {
    const { from, to } = visible.current
    const now = cursor.now()
    if (change === 'whole') showWhole()
    if (change === 'whole' || change === 'follow') follow()
    else if ('pan' in change) gestures.onPan(change.pan * (to - from))
    else gestures.onZoom(change.zoom, contains(visible.current, now) ? now : (from + to) / 2)
  }
  return { gestures, turn }
}
