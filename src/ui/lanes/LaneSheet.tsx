import { ownName, who } from '../../base/names.ts'
import { memo, useId, useMemo } from 'react'
import { type Interval, linearScale } from '../../base/space-time/time-scale.ts'
import type { LaneCounts, Lanes } from '../../features/narration/lanes.ts'
import { NOTHING_HIDDEN } from './geometry/columns.ts'
import { LaneAxis, LaneGrid } from './LaneAxis.tsx'
import { LaneColumns } from './LaneColumns.tsx'
import { LaneLines } from './LaneLines.tsx'
import { LaneMarks } from './LaneMarks.tsx'
import { LaneTags } from './LaneTags.tsx'
import { withRoutine } from './geometry/routine.ts'
import { placeSlots } from './geometry/slots.ts'
import { tagsOf } from './geometry/tags.ts'
import type { Rows } from './geometry/rows.ts'
import { ticksOf } from './geometry/scale.ts'
import { segmentsOf } from './geometry/segments.ts'
import './lanes.css'
import './lane-sheet.css'

/** The width of a name's letter. A name that has no room gives way to the id. */
const LETTER = 7

interface LaneSheetProps {
  lanes: Lanes | null
  /** Messages added up, in the place of lines; null for lines. */
  counts: LaneCounts | null
  rows: Rows
  window: Interval
  /** The total size, including the lane names. */
  width: number
  /** The x position of the first instant. The lane names are to its left. */
  left: number
  /** The height of the axis above the lanes; 0 for none. */
  axis: number
}

/** Draws one interval as a static SVG: names, axis, lanes, messages and marks. */
export const LaneSheet = memo(function LaneSheet({ lanes, counts, rows, window, width, left, axis }: LaneSheetProps) {
  const clip = useId()
  const scale = useMemo(() => linearScale(window, 0, Math.max(1, width - left)), [window, width, left])
  const ticks = useMemo(() => ticksOf(scale), [scale])
  const segments = useMemo(() => segmentsOf(withRoutine(lanes?.messages ?? []), rows, scale), [lanes, rows, scale])
  const tags = tagsOf(lanes, segments, rows, scale)
  const height = axis + rows.height
  return (
    <svg className="lane-sheet" {...{ width, height }} data-diagram={lanes === null ? 'empty' : 'drawn'}>
      <clipPath id={clip}>
        <rect width={Math.max(1, width - left)} height={rows.height} />
      </clipPath>
      {axis > 0 && (
        <g className="lane-sheet-axis" transform={`translate(${left} 0)`}>
          <LaneAxis ticks={ticks} scale={scale} />
        </g>
      )}
      {rows.list.map(({ id, y, client }) => (
        <text key={id} className="lane-sheet-name" data-client={client || undefined} x={0} y={axis + y}>
          {ownName(id) || who(id).length * LETTER < left ? who(id) : id}
        </text>
      ))}
      {rows.rest !== null && (
        <text className="lane-sheet-name" x={0} y={axis + rows.rest.y}>
          {rows.rest.id}
        </text>
      )}
      <g transform={`translate(${left} ${axis})`}>
        <g clipPath={`url(#${clip})`}>
          <LaneGrid ticks={ticks} scale={scale} height={rows.height} />
          {lanes !== null && counts !== null && (
            <LaneColumns {...{ counts, lanes, rows, scale }} hidden={NOTHING_HIDDEN} dense />
          )}
          {lanes !== null && <LaneLines {...{ lanes, rows, scale, segments }} dense={counts !== null} />}
          {lanes !== null && <LaneMarks lanes={lanes} rows={rows} scale={scale} />}
          <LaneTags tags={tags} places={placeSlots(tags, 0, width - left)} />
        </g>
      </g>
    </svg>
  )
})
