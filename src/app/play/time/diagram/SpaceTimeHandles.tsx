import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import { type Interval, linearScale, timeAt, xOf } from '../../../../base/space-time/time-scale.ts'
import { arrivalHandle, type Handle } from '../../../../features/move/handle.ts'
import type { LaneMessage } from '../../../../features/narration/lanes.ts'
import type { Rows } from '../../../../ui/lanes/geometry/rows.ts'
import { useStore } from '../../../core/store.ts'
import { Handles } from '../../../inspect/move/Handles.tsx'
import { useMove } from '../../../inspect/move/move-controller.ts'
import { OutcomeStrip } from '../../../inspect/move/OutcomeStrip.tsx'
import type { Track } from '../../../inspect/move/track.ts'
import { useDiagramView } from './diagram-view.ts'
import { useDiagramWindow } from '../../../frame/dock/shown-window.ts'

interface SpaceTimeHandlesProps {
  actions: readonly Handle[]
  /** The messages that are drawn as lines. */
  messages: readonly LaneMessage[]
  rows: Rows
  width: number
  /** The plot, which the layer covers. */
  plot: RefObject<HTMLElement | null>
}

/** More arrivals than this would lie on each other. Those that are no routine come first. */
const MOST_ARRIVALS = 60
/** The strip's words begin this far into the column of names. */
const NAMES = 32

/** The handles and the strip of *Timeline*. The diagram is a slider itself, so they lie beside it in the page. */
export function SpaceTimeHandles({ actions, messages, rows, width, plot }: SpaceTimeHandlesProps) {
  const layer = useRef<HTMLDivElement>(null)
  const window = useDiagramWindow()
  const isPlaying = useStore((s) => s.playing)
  const track = useMemo(() => trackOf(window, width, rows), [window, width, rows])
  const drawn = isPlaying ? [] : drawnIn(messages, window)
  useCover(layer, plot)
  useWantedHandle(layer)
  if (window.to <= window.from) return <div ref={layer} />
  const events = [
    ...actions.map(({ at }) => at),
    ...drawn.flatMap((one) => (one.routine ? [] : [one.sentAt, one.endedAt])),
  ]
  return (
    <div ref={layer} className="space-time-handles">
      <OutcomeStrip place="timeline" track={track} row={[-NAMES, width]} />
      <Handles
        place="timeline"
        track={track}
        handles={[...actions, ...drawn.filter(({ fate }) => fate === 'arrived').map(arrivalHandle)]}
        events={events}
        drawn={undefined}
      />
    </div>
  )
}

function drawnIn(messages: readonly LaneMessage[], { from, to }: Interval): LaneMessage[] {
  const all = messages.filter(({ endedAt, fate }) => endedAt >= from && endedAt <= to && fate !== 'flying')
  return all.length <= MOST_ARRIVALS ? all : all.filter(({ routine }) => !routine).slice(-MOST_ARRIVALS)
}

function trackOf({ from, to }: Interval, width: number, rows: Rows): Track {
  const scale = linearScale({ from, to }, 0, width)
  return {
    from: Math.ceil(from),
    to: Math.floor(to),
    isUpright: false,
    along: (at) => xOf(scale, at),
    timeAt: (along) => timeAt(scale, along),
    across: (process) => (rows.byId.get(process) ?? rows.rest)?.y,
  }
}

/** Lays the layer over the plot. */
function useCover(layer: RefObject<HTMLElement | null>, plot: RefObject<HTMLElement | null>): void {
  const isPlaced = useRef(false)
  useLayoutEffect(() => {
    // Reading the layout at every frame of playback or of a drag would be slow.
    if (isPlaced.current && (useStore.getState().playing || useMove.getState().isHeld)) return
    const parent = layer.current?.offsetParent
    if (!layer.current || !plot.current || !parent) return
    const box = plot.current.getBoundingClientRect()
    const around = parent.getBoundingClientRect()
    Object.assign(layer.current.style, { left: `${box.left - around.left}px`, top: `${box.top - around.top}px` })
    isPlaced.current = box.width > 0
  })
}

/** Focuses the handle that *What if…* has led to, as soon as it is drawn. */
function useWantedHandle(layer: RefObject<HTMLElement | null>): void {
  const wanted = useDiagramView((s) => s.wanted)
  useEffect(() => {
    if (wanted === null || !wanted.isShown) return
    const handles = [...(layer.current?.querySelectorAll<HTMLElement>('[data-handle]') ?? [])]
    const handle = handles.find(({ dataset }) => dataset['handle'] === wanted.handle)
    if (handle === undefined) return
    // Once the handle is chosen, it keeps the window still.
    handle.focus()
    useDiagramView.setState({ wanted: null })
  })
}
