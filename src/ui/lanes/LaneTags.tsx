import { memo } from 'react'
import type { Tag } from './geometry/tags.ts'

type LaneTagsProps = { tags: readonly Tag[]; places?: readonly (number | null)[] }

/** The plot's labels. A still picture gives their `places`; otherwise `move` places them. */
export const LaneTags = memo(function LaneTags({ tags, places }: LaneTagsProps) {
  return tags.map(({ key, kind, text, width, height, y, fill, ink }, i) =>
    places?.[i] === null ? null : (
      <g key={key} className="lane-tag" data-kind={kind} transform={places && `translate(${places[i]} 0)`}>
        <rect y={y - height / 2} rx={height / 2} {...{ width, height, fill }} />
        <text x={width / 2} y={y} fill={ink}>
          {text}
        </text>
      </g>
    ),
  )
})
