import { headPath } from '../../../base/space-time/arrows.ts'
import { distance, type Point } from '../geometry.ts'
import { pathOf, type Route, straight } from '../scene/layout.ts'
import { Stroke } from './Stroke.tsx'

export type ArrowProps = ({ from: Point; to: Point } | { route: Route }) & {
  /** Any CSS colour. */
  color?: string | undefined
  /** The line's width. The head grows with it, unless `head` gives its length. */
  width?: number | undefined
  head?: number | undefined
  /** How far before its end the arrow stops, such as the radius of the mark that it points at. */
  gap?: number | undefined
  dashed?: boolean | undefined
  className?: string | undefined
}

/** An arrow that stays on the stage: straight between two points, or along a route. */
export function Arrow(props: ArrowProps) {
  const { color = 'var(--dim)', width = 2, head = 6 + 2 * width, gap = 0, dashed, className } = props
  const route = 'route' in props ? props.route : straight(props.from, props.to)
  const end = shareBefore(route, 1, gap)
  // The line ends in the middle of the head's base, however sharply it bends there.
  const neck = shareBefore(route, end, head)
  const tip = route(end)
  const base = route(neck)
  const line = pathOf(route, 0, neck, 'route' in props ? 32 : 1)
  return (
    <g className={className} style={{ color }} pointerEvents="none">
      <Stroke d={line} color="currentColor" width={width} dash={dashed && `${2 * width} ${3 * width}`} />
      <path d={headPath(base, tip, distance(base, tip), head / 2)} fill="currentColor" />
    </g>
  )
}

/** The share of the route that lies `length` before the share `end`, by bisection. */
function shareBefore(route: Route, end: number, length: number): number {
  const point = route(end)
  let far = 0
  let near = end
  for (let i = 0; i < 12; i++) {
    const middle = (far + near) / 2
    if (distance(route(middle), point) > length) far = middle
    else near = middle
  }
  return near
}
