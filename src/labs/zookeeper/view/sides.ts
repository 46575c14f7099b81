import { useMemo } from 'react'
import { bySides, type ProcessId, serversOf, sidesOf, type WorldView } from '../../../kit/index.ts'
import { gapsInRow, type Layout } from '../../../ui/index.ts'

export type Sides = readonly (readonly ProcessId[])[]

/** The sides of the cuts, from left to right. The value changes only with them. */
export function useSides(world: WorldView): Sides {
  const order = bySides(serversOf(world.processes), world)
  const key = JSON.stringify(sidesOf(world).toSorted((a, b) => order.indexOf(a[0] ?? '') - order.indexOf(b[0] ?? '')))
  return useMemo(() => JSON.parse(key) as Sides, [key])
}

/** The scissors between servers in equal columns, and a line from `top` to `bottom` where two sides meet. */
export function gapsOf(
  sides: Sides,
  at: { left: number; step: number; y: number; top: number; bottom: number },
): Required<Pick<Layout, 'gaps' | 'cutLines'>> {
  const order = sides.flat()
  const xOf = (i: number) => at.left + at.step * i
  return {
    gaps: gapsInRow(order, (i) => ({ x: xOf(i), y: at.y })),
    cutLines: sides.slice(1).map(([first = '']) => {
      const x = xOf(order.indexOf(first))
      return [
        { x, y: at.top },
        { x, y: at.bottom },
      ] as const
    }),
  }
}
