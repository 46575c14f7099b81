import { pathThrough } from '../../../../base/space-time/plane.ts'
import type { Layout } from '../../../../ui/cause/layout.ts'
import { placeOver } from './Grip.tsx'
import { pathBetween } from './order.ts'
import type { Comparison } from './space-time.ts'

/** Rings around the two compared events, and the path from one to the other, if there is one. */
export function PathMarks({ comparison: { events, pair }, layout }: { comparison: Comparison; layout: Layout }) {
  const { sheet } = layout
  const [a, b] = events
    .flatMap(({ name, mark }) => (pair.includes(name) && sheet.diagram.marks[mark]) || [])
    .toSorted((one, other) => one.when.seq - other.when.seq)
  if (a === undefined || b === undefined) return null
  const corners = pathBetween(sheet.diagram, a, b)?.flatMap(({ from, to, sent, ended }) => [
    sheet.point(sheet.along(sent), sheet.across(from)),
    sheet.point(sheet.along(ended), sheet.across(to)),
  ])
  return (
    <g className="figure-path">
      {corners && <path d={pathThrough([sheet.placeOf(a), ...corners, sheet.placeOf(b)])} />}
      {[a, b].map((mark) => (
        <circle key={mark.when.seq} cx={sheet.placeOf(mark).x} cy={sheet.placeOf(mark).y} r={12} />
      ))}
    </g>
  )
}

interface EventButtonsProps {
  comparison: Comparison
  layout: Layout
  onPick(pair: readonly string[]): void
}

/** A button over each event. It takes the place of the one that was chosen first. */
export function EventButtons({ comparison: { events, pair }, layout, onPick }: EventButtonsProps) {
  return events.map(({ name, mark }) => {
    const drawn = layout.sheet.diagram.marks[mark]
    const other = pair.findLast((one) => one !== name) ?? name
    return (
      drawn && (
        <button
          key={name}
          type="button"
          className="figure-target"
          style={placeOver(layout, layout.sheet.placeOf(drawn))}
          aria-label={`Compare event ${name}`}
          aria-pressed={pair.includes(name)}
          onClick={() => onPick([other, name])}
        />
      )
    )
  })
}
