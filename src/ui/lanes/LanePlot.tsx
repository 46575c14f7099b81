import type { Ref } from 'react'
import { xOf } from '../../base/space-time/time-scale.ts'
import { CausalPast } from './CausalPast.tsx'
import type { EventLabel } from './geometry/events.ts'
import { EventDots } from './LaneEvents.tsx'
import { LaneColumns } from './LaneColumns.tsx'
import type { LaneDiagramProps } from './lane-diagram-props.ts'
import { LaneLines, Messages } from './LaneLines.tsx'
import { LaneMarks } from './LaneMarks.tsx'
import { LaneTags } from './LaneTags.tsx'
import type { Tag } from './geometry/tags.ts'
import type { Segment } from './geometry/segments.ts'
import type { Look } from './use-look.ts'
import type { MovingParts } from './use-moving-parts.ts'

interface LanePlotProps
  extends Pick<LaneDiagramProps, 'lanes' | 'overview' | 'dense' | 'hidden' | 'rows' | 'scale' | 'past' | 'plotRef'> {
  ref: Ref<HTMLDivElement>
  keep: MovingParts['keep']
  labels: readonly EventLabel[]
  /** Messages that have ended, and those under way. */
  segments: readonly Segment[]
  live: readonly Segment[]
  tags: readonly Tag[]
  look: Look | null
}

/** The plot's layers: lines up to the current time, marks, and an overlay that dims the future. */
export function LanePlot(props: LanePlotProps) {
  const { lanes, overview, dense, hidden, rows, scale, past, segments, live, tags, look, labels } = props
  const { keep, ref, plotRef } = props
  const layer = { className: 'lane-layer', width: xOf(scale, scale.to), height: rows.height }
  return (
    <div ref={ref} className="lane-plot">
      <div ref={plotRef} className="lane-measure" />
      <div ref={keep('clip')} className="lane-clip">
        <svg ref={keep('lines')} {...layer} data-diagram={lanes === null ? 'empty' : 'drawn'}>
          {overview !== null && lanes !== null && (dense || rows.rest !== null) && (
            <LaneColumns {...{ counts: overview.counts, lanes, rows, hidden, dense, scale }} />
          )}
          {lanes !== null && <LaneLines {...{ lanes, rows, scale, segments, dense }} />}
          <g className="lane-live">
            <Messages segments={live} others={segments.length} />
          </g>
          {past.length > 0 && <CausalPast hops={past} rows={rows} scale={scale} />}
        </svg>
      </div>
      <svg ref={keep('marks')} {...layer}>
        <g ref={keep('dots')}>
          <EventDots {...{ labels, lanes, rows }} />
        </g>
        {lanes !== null && <LaneMarks lanes={lanes} rows={rows} scale={scale} />}
        {look?.found?.type === 'message' && <Picked segment={look.found.segment} />}
        <g ref={keep('tags')}>
          <LaneTags tags={tags} />
        </g>
      </svg>
      <div ref={keep('veil')} className="lane-veil" />
    </div>
  )
}

/** The message under the pointer. */
function Picked({ segment: { x1, y1, x2, y2 } }: { segment: Segment }) {
  return <path className="lane-picked" d={`M${x1} ${y1}L${x2} ${y2}`} />
}
