import { Label, pathOf, type Point, type Route, Stroke } from '../../../ui/index.ts'

/** It stands on the point, and is 34 wide. */
export function Snail({ x, y, isLeftward = false }: Point & { isLeftward?: boolean }) {
  return (
    <g transform={`translate(${x} ${y}) scale(${isLeftward ? -1 : 1} 1)`} strokeLinecap="round" aria-hidden="true">
      <path d="M-16,-2H8q6,0 6,-10" fill="none" stroke="#8fa35a" strokeWidth={6} />
      <path d="M13,-14l-2,-7M15,-14l3,-6" stroke="#8fa35a" strokeWidth={1.8} />
      <circle cx={-3} cy={-12} r={10} fill="#c98a4b" />
      <Stroke d="M-3,-12a2,2 0 1 1 3,2a4.5,4.5 0 1 1 -2,-8a7,7 0 0 1 7,8" color="#7d4d22" width={1.6} />
    </g>
  )
}

/** A dotted path with a snail at `at`, and beside it its name. */
export function SlowLink({ route, at, name }: { route: Route; at: Point; name: string | null }) {
  return (
    <g pointerEvents="none">
      <Stroke d={pathOf(route)} width={2.5} dash="1 8" opacity={0.7} />
      <Snail {...at} isLeftward={route(1).x < route(0).x} />
      {name && (
        <Label text={name} x={at.x + 24} y={at.y - 14} anchor="start" size={16} weight={600} color="var(--dim)" />
      )}
    </g>
  )
}
