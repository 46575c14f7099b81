import type { Box } from './plane.ts'

/** Whether a label keeps to its room. Rounding errors do not count. */
export const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x > outer.x - 0.01 &&
  y > outer.y - 0.01 &&
  x + width < outer.x + outer.width + 0.01 &&
  y + height < outer.y + outer.height + 0.01

/** Leaves out each label, of a lane or of a time, that lies nearer than `gap` to an earlier one. */
export function spacedOut<T>(labels: readonly T[], placeOf: (label: T) => number, gap: number): T[] {
  const kept: T[] = []
  for (const label of labels) if (kept.every((one) => Math.abs(placeOf(one) - placeOf(label)) >= gap)) kept.push(label)
  return kept
}
