import { pathThrough } from '../../../base/space-time/plane.ts'
import { divide, MOST_CUT_LINKS, without } from '../../../base/sides.ts'
import type { Link, ProcessId } from '../../../kernel/types.ts'
import { clamp } from '../geometry.ts'
import type { Layout } from '../scene/layout.ts'
import { islandsOf } from '../scene/borders.ts'
import type { StageGeometry } from '../stage-geometry.ts'
import { Tag, tagWidth } from '../text/Tag.tsx'
import { usePreview } from '../verbs/armed.ts'
import { sideNames } from '../verbs/Gaps.tsx'
import { Disc } from '../verbs/Power.tsx'
import { sideTint } from '../verbs/Sides.tsx'
import type { Stroke } from './use-cut-gesture.ts'

interface PreviewProps {
  stroke: Stroke | null
  cuts: readonly Link[]
  layout: Layout
  geometry: StageGeometry
}

/** The stroke, and the sides that it or the cut under the pointer would leave. */
export function CutPreview({ stroke, cuts, layout, geometry }: PreviewProps) {
  const pointed = usePreview()
  const pairs = stroke?.pairs ?? pointed
  if (pairs === null) return null
  const fresh = without(pairs, cuts)
  const { groups } = divide(geometry.servers, [...cuts, ...fresh], geometry.loose)
  const sides = fresh.length > 0 && groups.length > 1 ? groups : []
  return (
    <g aria-hidden="true" data-picture="none">
      {islandsOf(sides, layout, geometry).map(({ d, pad }, i) => (
        <path key={d} className="cut-preview" d={d} strokeWidth={2 * pad} style={{ color: sideTint(i) }} />
      ))}
      {stroke !== null && <StrokeLine {...{ stroke, geometry }} says={outcomeOf(sides, fresh.length)} />}
    </g>
  )
}

function outcomeOf(sides: readonly (readonly ProcessId[])[], links: number): string | null {
  if (links > MOST_CUT_LINKS) return 'too many links to cut'
  if (sides.length > 0) return sides.map(sideNames).join(' | ')
  return links === 0 ? null : `cuts ${links > 2 ? `${Math.ceil(links / 2)} links` : 'one link'}`
}

function StrokeLine({ stroke, geometry, says }: { stroke: Stroke; geometry: StageGeometry; says: string | null }) {
  const { x, y } = stroke.points.at(-1) ?? geometry.centre
  const half = tagWidth(says ?? '') / 2 + 4
  const above = { x: clamp(x, half, geometry.width - half), y: clamp(y - 36, 16, geometry.height - 16) }
  return (
    <>
      <path className="stroke" d={pathThrough(stroke.line)} />
      <path className="stroke" data-drawn d={pathThrough(stroke.points)} />
      <g className="stroke-tip" transform={`translate(${x} ${y})`}>
        <Disc icon="scissors" />
      </g>
      {says !== null && <Tag text={says} {...above} color="var(--fault)" hollow />}
    </>
  )
}
