import { Label, memoByValue, pathOf, type Point, type Route, Stroke } from '../../../../ui/index.ts'

interface LaneProps {
  route: Route
  /** Dotted, because something has yet to come this way. */
  isDue?: boolean
  color?: string | undefined
  label?: (Point & { text: string; size: number }) | undefined
}

/** The way of a message, as an arrow. */
export function Lane({ route, ...look }: LaneProps) {
  return <Arrow {...look} d={pathOf(route, 0, 1, 160)} tip={route(1)} before={route(0.997)} />
}

const Arrow = memoByValue(function Arrow(props: Omit<LaneProps, 'route'> & { d: string; tip: Point; before: Point }) {
  const { d, tip, before, isDue, color = 'var(--kafka-lane)', label } = props
  const angle = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI
  return (
    <g style={{ color }} pointerEvents="none" aria-hidden="true">
      <Stroke d={d} color="currentColor" width={3.5} dash={isDue && '0.5 9'} />
      <path d="M-9 -9L5 0-9 9z" fill="currentColor" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
      {label && <Label {...label} y={label.y - label.size * 0.3} weight={640} color={color} />}
    </g>
  )
})
