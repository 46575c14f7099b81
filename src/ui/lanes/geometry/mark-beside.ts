/** The mark after or before an instant. */
export function markBeside<T extends { at: number }>(marks: readonly T[], now: number, by: 1 | -1): T | null {
  let best: T | null = null
  for (const mark of marks) {
    if (by === 1 ? mark.at <= now : mark.at >= now) continue
    if (best === null || (by === 1 ? mark.at < best.at : mark.at > best.at)) best = mark
  }
  return best
}
