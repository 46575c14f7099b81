import { distance, headPath, pathOf, type Route } from '../../../../ui/index.ts'

/** An arrow along a route. It takes its stroke width from its parent. */
export function Arrow({ route, color }: { route: Route; color: string }) {
  const tip = route(1)
  // The line ends in the middle of the head's base, however sharply it bends there.
  let end = 1
  while (end > 0.5 && distance(route(end), tip) < 9) end -= 0.002
  return (
    <g className="generals-line" style={{ stroke: color }}>
      <path d={pathOf(route, 0, end, 160)} />
      <path d={`${headPath(route(end), tip, 8, 5)}z`} style={{ fill: color }} />
    </g>
  )
}
