import { least } from 'd3'

/** The mark after or before an instant. */
export function markBeside<T extends { at: number }>(marks: readonly T[], now: number, by: 1 | -1): T | null {
  const ahead = marks.filter(({ at }) => by * (at - now) > 0)
  return least(ahead, ({ at }) => by * at) ?? null
}
