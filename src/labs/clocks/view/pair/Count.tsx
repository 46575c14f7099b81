import { hueColor } from '../../../../ui/hue.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { readingOf } from '../order.ts'
import type { ClockName } from '../selection.ts'
import { hueOf } from '../words.ts'

export interface CountProps {
  event: Pick<EventView, 'friend' | 'wall' | 'lamport' | 'vector' | 'hybrid'>
  clock: ClockName
  friends: readonly string[]
  /** Half of the height. */
  r: number
  /** Nothing has been counted yet. */
  isStart?: boolean
}

function cellsOf({ event, clock, friends, r }: CountProps) {
  const cells =
    clock === 'vector'
      ? friends.map((id) => ({ id, text: String(event.vector[id] ?? 0) }))
      : [{ id: event.friend, text: `${readingOf(clock, event, friends)}${clock === 'lamport' || r < 16 ? '' : ' ms'}` }]
  const size = Math.max(r * (clock === 'lamport' || clock === 'vector' ? 1.05 : 0.7), Math.min(r * 1.2, 19))
  const letters = Math.max(...cells.map(({ text }) => text.length))
  const width = Math.max(r * (clock === 'vector' ? 1.6 : 2), letters * size * 0.6 + r * (letters > 2 ? 0.8 : 0.6))
  return { cells, size, width }
}

export function countWidth(props: CountProps): number {
  const { cells, width } = cellsOf(props)
  return cells.length * width
}

/** A timestamp around the origin. Each number has the colour of its friend, and the one that this step raised is filled. */
export function Count(props: CountProps) {
  const { cells, size, width } = cellsOf(props)
  const { r, event, isStart = false } = props
  return cells.map(({ id, text }, i) => {
    const [before, after] = [i === 0 ? r : 0, i === cells.length - 1 ? r : 0]
    const d = `M${before - width / 2} ${-r}H${width / 2 - after}a${after} ${r} 0 0 1 0 ${2 * r}H${before - width / 2}a${before} ${r} 0 0 1 0 ${-2 * r}z`
    const [color, isRaised] = [hueColor(hueOf(id)), id === event.friend && !isStart]
    return (
      <g key={id} transform={`translate(${(i - (cells.length - 1) / 2) * width} 0)`}>
        <path
          d={d}
          fill={isRaised ? color : 'var(--panel)'}
          stroke={hueColor(hueOf(event.friend))}
          strokeWidth={isStart ? 0 : 2}
        />
        <text
          className="clocks-figure mid"
          x={(before - after) * 0.1}
          y={size * 0.36}
          style={{ fontSize: size, fill: isRaised ? 'var(--on-strong)' : color }}
        >
          {text}
        </text>
      </g>
    )
  })
}
