import { who } from '../../base/names.ts'
import { type CSSProperties, memo, useMemo, useRef } from 'react'
import { xOf } from '../../base/space-time/time-scale.ts'
import type { LaneDiagramProps } from './lane-diagram-props.ts'
import { LaneAxis } from './LaneAxis.tsx'
import { labelsOf } from './geometry/events.ts'
import { EventNames } from './LaneEvents.tsx'
import { LaneNames } from './LaneNames.tsx'
import { LanePlot } from './LanePlot.tsx'
import { LaneTip } from './LaneTip.tsx'
import { ticksOf } from './geometry/scale.ts'
import { segmentsOf } from './geometry/segments.ts'
import { withRoutine } from './geometry/routine.ts'
import { tagsOf } from './geometry/tags.ts'
import { useLook } from './use-look.ts'
import { type Placed, useMovingParts } from './use-moving-parts.ts'
import './lanes.css'

/** A lane for each process, time from left to right. React draws what is known; the playhead and the window only move it. */
export const LaneDiagram = memo(function LaneDiagram(props: LaneDiagramProps) {
  const { lanes, rows, scale, width, size, room, selected, past, events, noteOf, ref, bodyRef } = props
  const root = useRef<HTMLDivElement>(null)
  const ticks = useMemo(() => ticksOf(scale), [scale])
  const { segments, live } = useSegments(props)
  const tags = useMemo(() => tagsOf(lanes, segments, rows, scale, size), [lanes, segments, rows, scale, size])
  const labels = useMemo(() => labelsOf(events, scale, size), [events, scale, size])
  const placed = useRef<Placed | null>(null)
  const still = { scale, ticks, width, tags, labels, noteOf }
  const { note, keep } = useMovingParts(ref, placed, still)
  const { area, look, pointer } = useLook(root, placed, { ...props, lines: [segments, live] })
  const names = Math.max(2, rows.rest?.id.length ?? 0, ...rows.list.map(({ id }) => who(id).length))
  return (
    <div
      ref={root}
      className="lane-diagram"
      data-past={past.length > 0 || undefined}
      style={{ '--names': names } as CSSProperties}
      {...pointer}
    >
      <div className="lane-events">
        <svg ref={keep('events')} className="lane-layer" width={xOf(scale, scale.to)} height="100%">
          <EventNames labels={labels} lanes={lanes} />
        </svg>
      </div>
      <div className="lane-axis">
        <svg ref={keep('axis')} className="lane-layer" width={xOf(scale, scale.to)} height="100%">
          <LaneAxis ticks={ticks} scale={scale} />
        </svg>
      </div>
      <div ref={bodyRef} className="lane-body" data-scrolls={rows.height > room + 1 || undefined}>
        <div className="lane-inner" style={{ height: rows.height }}>
          <LaneNames rows={rows} selected={selected} size={size} />
          <LanePlot {...props} ref={area} {...{ keep, labels, segments, live, tags, look }} />
        </div>
      </div>
      <div className="lane-heads">
        <div ref={keep('head')} className="lane-head" />
      </div>
      <p ref={note} className="lane-note" />
      {look !== null && <LaneTip {...look} />}
    </div>
  )
})

/** This many earlier messages decide whether one in flight is routine. */
const CONTEXT = 100

/** Line segments for finished and in-flight messages, excluding hidden kinds. */
function useSegments({ lanes, flying, hidden, rows, scale }: LaneDiagramProps) {
  const segments = useMemo(() => {
    const ended = withRoutine(lanes?.messages ?? []).filter(
      ({ fate, type }) => fate !== 'flying' && !hidden.kinds.has(type),
    )
    return segmentsOf(ended, rows, scale)
  }, [lanes, rows, scale, hidden])
  const live = useMemo(() => {
    const before = lanes?.messages.slice(-CONTEXT).filter(({ fate }) => fate !== 'flying') ?? []
    const shown = withRoutine([...before, ...flying])
      .slice(before.length)
      .filter(({ type }) => !hidden.kinds.has(type))
    return segmentsOf(shown, rows, scale)
  }, [lanes, flying, rows, scale, hidden])
  return { segments, live }
}
