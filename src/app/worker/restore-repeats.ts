/** Puts back, in place, the records that `omitRepeats` left out of a frame's world or view. */
export function restoreRepeats(before: unknown, now: unknown): void {
  const sent = now as Record<string, unknown>
  for (const key in sent) {
    const items = (sent[key] as { changedItems?: unknown[] } | null)?.changedItems
    if (items)
      sent[key] = items.map((item, i) => (item === undefined ? (before as Record<string, unknown[]>)[key]?.[i] : item))
  }
}
