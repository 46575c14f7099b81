import { range } from 'd3'
import { memo } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import { add, distance, unit } from '../../../../ui/stage/geometry.ts'
import type { ColourName } from '../../../../ui/stage/paint-dots.ts'
import { type Route, routeIn } from '../../../../ui/stage/scene/plan.ts'
import { tintOf } from './Generations.tsx'
import type { GossipPlan } from './plan.ts'
import type { Telling } from './seating.ts'

interface BranchesProps {
  tellings: readonly Telling[]
  plan: GossipPlan
  colour: ColourName
  generations: ReadonlyMap<ProcessId, number>
}

/** Who told whom, as a tree. A branch is thicker the more servers have heard through it. */
export const Branches = memo(
  function Branches({ tellings, plan, colour, generations }: BranchesProps) {
    const sizes = new Map<ProcessId, number>()
    for (const [from, to] of tellings.toReversed()) sizes.set(from, (sizes.get(from) ?? 1) + (sizes.get(to) ?? 1))
    const scale = Math.min(1, plan.r / 26)
    return (
      <g className="gossip-branches" aria-hidden="true">
        {tellings.map(([from, to]) => {
          const route = routeIn(plan, from, to)
          return (
            route && (
              <path
                key={to}
                style={{ color: tintOf(colour, generations.get(to)) }}
                d={branchPath(route, Math.sqrt(sizes.get(to) ?? 1), scale)}
              />
            )
          )
        })}
      </g>
    )
  },
  (a, b) => a.plan === b.plan && a.colour === b.colour && a.tellings.join() === b.tellings.join(),
)

/** An arrow that tapers from its root to its head. */
export function branchPath(route: Route, girth: number, scale = 1): string {
  const [root, tip] = [(1.6 + 1.6 * girth) * scale, (0.7 + 0.8 * girth) * scale]
  const neck = Math.max(0.3, 1 - (11 * scale + 2 * tip) / distance(route(0), route(1)))
  const edge = (share: number, half: number) => {
    const way = unit(route(share - 0.01), route(share + 0.01))
    const { x, y } = add(route(share), { x: -way.y, y: way.x }, half)
    return `${x.toFixed(1)} ${y.toFixed(1)}`
  }
  const flank = (sign: number) => [
    ...range(13).map((i) => edge((neck * i) / 12, sign * (tip + (root - tip) * (1 - i / 12) ** 1.6))),
    edge(neck, sign * (tip + 5.5 * scale)),
  ]
  return `M${[...flank(1), edge(1, 0), ...flank(-1).toReversed()].join('L')}Z`
}
