import { groups } from 'd3'
import { memo } from 'react'
import { type ProcessId, who } from '../../../../kit/index.ts'
import type { CircleView, RingLabView } from '../../view-model/view-types.ts'
import { angleOf, bandPath, slices, type TokenRange } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { changes } from './changes.ts'
import type { RingLayout } from './layout.ts'

/** With more tokens than this, the band has no drag handles. The server panel can still move any token. */
const MAX_HANDLES = 160

interface BandProps {
  layout: RingLayout
  isPlain: boolean
  view: RingLabView
  circle: CircleView
  /** The server whose arcs stand out. */
  lit: ProcessId | undefined
}

/** The circle of hashes, each arc in its owner's colour. An arc that changes hands glows, and is dashed until it has. */
export const Band = memo(
  function Band({ layout: { centre, radius, band }, view, circle, lit, isPlain }: BandProps) {
    const outline = (parts: readonly TokenRange[]) =>
      parts.map((part) => bandPath(part, radius - band / 2, radius + band / 2)).join('')
    const [inner, outer] = isPlain ? [-band * 1.25, band * 1.25] : [band / 2 + 4, band / 2 + 12]
    const glow = (part: TokenRange) => bandPath(part, radius + inner, radius + outer)
    const hasHandles = !isPlain && circle.at.length <= MAX_HANDLES
    const handle = `M${radius - band / 2} 0h${band + 6}`
    const pending = view.circle && view.coming ? changes(view.circle, view.coming) : []
    const moved = view.change?.circle ? changes(view.change.circle, circle) : []
    return (
      <g className="ring-disc" aria-hidden="true" transform={`translate(${centre.x} ${centre.y})`}>
        <circle r={radius + band / 2 + 4} opacity={0.8} style={{ fill: 'var(--panel)' }} />
        {groups(moved, ({ owner }) => owner).map(([owner, parts]) => (
          <path key={owner} d={parts.map(glow).join('')} fill={ownerColor(owner)} opacity={isPlain ? 0.3 : 1} />
        ))}
        <g className="ring-band" stroke={circle.at.length > MAX_HANDLES ? 'none' : 'var(--panel)'}>
          {groups(slices(circle), ({ owner }) => owner).map(([owner, parts]) => {
            const id = view.servers[owner]?.id
            const opacity = lit && lit !== id ? 0.4 : 1
            return <path key={owner} data-owner={id} d={outline(parts)} fill={ownerColor(owner)} opacity={opacity} />
          })}
        </g>
        <g className="ring-coming" fill="none" stroke="var(--ink)" strokeWidth={2} strokeDasharray="5 4">
          {pending.length > 0 && circle.at.length <= MAX_HANDLES && <path d={outline(pending)} />}
        </g>
        {hasHandles &&
          Array.from(circle.at, (token, i) => (
            <g
              key={`${token} ${circle.owner[i]}`}
              className="ring-handle"
              data-token={token}
              data-drag
              transform={`rotate(${(angleOf(token) * 180) / Math.PI})`}
            >
              <title>{`A token of ${who(view.servers[circle.owner[i] ?? 0]?.id ?? '')}. Drag it along the ring.`}</title>
              <path d={handle} stroke="transparent" strokeWidth={12} />
              <path d={handle} stroke={ownerColor(circle.owner[i] ?? 0)} strokeWidth={2.5} />
            </g>
          ))}
      </g>
    )
  },
  (a, b) =>
    a.layout === b.layout &&
    a.lit === b.lit &&
    a.view.change?.circle?.digest === b.view.change?.circle?.digest &&
    a.circle.digest === b.circle.digest &&
    a.view.circle?.digest === b.view.circle?.digest,
)
