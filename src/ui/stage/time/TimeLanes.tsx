import type { Micros } from '../../../base/units.ts'
import { Arrow } from '../figures/Arrow.tsx'
import { Plate } from '../figures/Plate.tsx'
import { Cross } from '../figures/Stroke.tsx'
import type { Box } from '../geometry.ts'
import { inset, middleOf } from '../scene/layout.ts'
import { useLeastSize } from '../text/Label.tsx'
import { isShown } from './axis.ts'
import { Lane, lineOf, Texts } from './Lane.tsx'
import { layOutTime, type TimeLayout } from './layout.ts'
import type { TimeChart } from './time-chart.ts'
import './time-lanes.css'

interface TimeLanesProps extends TimeChart {
  /** All the room, with that of the headings and the axis. */
  box: Box
  /** Says what the picture shows, for screen readers. */
  label?: string
  /** The smallest type, if it must be larger than the stage's. */
  size?: number | undefined
}

/** Lanes on one time axis, so that a delay is a length. It takes data, and lays itself out. */
export function TimeLanes({ box, label, size = 0, ...chart }: TimeLanesProps) {
  const layout = layOutTime(chart, box, Math.max(size, useLeastSize()))
  const { plot, slice, headings, axis, moments, lanes, arrows } = layout
  const { cursor, breakAt } = chart
  // Lines skip the names and headings between the tracks.
  const tracks = chart.arrows ? [plot] : lanes.map(({ track }) => track)
  const across = (at: Micros) => tracks.map((track) => lineOf(slice(track, at))).join('')
  // The axis breaks, and so does each bar that crosses the break.
  const bars = lanes
    .flatMap(({ spans }) => spans)
    .filter(({ span }) => span.from < (breakAt ?? 0) && (breakAt ?? 0) < span.to)
  const broken = [{ ...plot, y: plot.y + plot.height, height: 18 }, ...bars.map((bar) => inset(bar.box, 0, -4))]
  return (
    <g className="time-lanes" role="group" aria-label={label}>
      <path className="time-grid" d={axis.ticks.map(across).join('')} />
      {headings.map(
        ({ swatch, box: { x, y, height } }) =>
          swatch && (
            <Plate key={`${x} ${y}`} x={x - 14} y={y + height / 2} width={16} height={14} rx={4} fill={swatch} />
          ),
      )}
      <Texts texts={[...headings, ...axis.labels]} />
      {[...moments.entries()].map(([i, one]) => (
        <Moment key={i} {...one} line={across(one.moment.at)} />
      ))}
      {cursor !== undefined && isShown(chart, cursor) && <path className="time-cursor" d={across(cursor)} />}
      {lanes.map((lane) => (
        <Lane key={lane.lane.id} {...lane} isDown={layout.isDown} hasArrows={chart.arrows !== undefined} />
      ))}
      {breakAt !== undefined && (
        <path className="time-break" d={broken.map((one) => zigzag(slice(one, breakAt))).join('')} />
      )}
      {[...arrows.entries()].map(([i, { from, to, color, isLost, isUnderWay }]) => (
        <g key={i}>
          <Arrow {...{ from, to, color }} width={3} gap={isLost ? 9 : 1} dashed={isUnderWay} />
          {isLost && <Cross {...to} className="time-lost" width={4} />}
        </g>
      ))}
      <Texts texts={[...arrows, ...moments].flatMap(({ texts }) => texts)} />
    </g>
  )
}

const zigzag = ({ x, y, height }: Box): string => `M${x + 3} ${y}${`l-6 ${height / 6}l6 ${height / 6}`.repeat(3)}`

function Moment({ moment: { to, color, data }, box, texts, line }: TimeLayout['moments'][number] & { line: string }) {
  const name = texts[0]?.isTag ? undefined : texts[0]?.box
  // The line bends to a name that was pushed aside.
  const lead = name && `M${box.x} ${box.y}v-2H${Math.max(name.x, Math.min(name.x + name.width, middleOf(box).x))}v-3`
  return (
    <g className="time-moment" {...data} style={{ color: color ?? 'var(--ink)' }}>
      {to === undefined ? <path d={line + (lead ?? '')} /> : <rect {...box} rx={4} />}
    </g>
  )
}
