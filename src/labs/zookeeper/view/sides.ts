import { bySides, type ProcessId, serversOf, sidesOf, type WorldView } from '../../../kit/index.ts'
import { gapsInRow } from '../../../ui/index.ts'

export type Sides = readonly (readonly ProcessId[])[]

/** The sides of the cuts, from left to right. */
export function orderedSides(world: WorldView): Sides {
  const order = bySides(serversOf(world.processes), world)
  return sidesOf(world).toSorted((a, b) => order.indexOf(a[0] ?? '') - order.indexOf(b[0] ?? ''))
}

type Columns = Record<'left' | 'step' | 'y' | 'top' | 'bottom', number>

/** The scissors between servers in equal columns, and a line from `top` to `bottom` where two sides meet. */
export function gapsOf(sides: Sides, { left, step, y, top, bottom }: Columns) {
  const order = sides.flat()
  const at = (i: number, height: number) => ({ x: left + step * i, y: height })
  const borders = sides.slice(1).map(([first = '']) => order.indexOf(first))
  return {
    gaps: gapsInRow(order, (i) => at(i, y)),
    cutLines: borders.map((i) => [at(i, top), at(i, bottom)] as const),
  }
}
