import type { Route } from '../../../ui/index.ts'

/** A flat arc below `y`, which leaves and arrives upright. */
export const underpass =
  (from: number, to: number, y: number, depth: number): Route =>
  (t) => ({
    x: from + ((to - from) * (1 - Math.cos(Math.PI * t))) / 2,
    y: y + depth * Math.abs(Math.sin(Math.PI * t)) ** 0.75,
  })
