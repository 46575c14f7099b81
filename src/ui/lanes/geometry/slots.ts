/** A label's room, in pixels of the drawing. It may slide between `from` and `to`, and begins at `preferredX` if it can. */
export interface Slot {
  from: number
  to: number
  preferredX: number
  width: number
  y: number
  height: number
  /** Points that it leaves uncovered if it can. */
  avoids?: readonly number[]
}

const GAP = 4

/**
 * The left edge of each label in a window, clear of the playhead and of the labels before it. Null if it cannot be
 * shown whole.
 */
export function placeSlots(slots: readonly Slot[], left: number, right: number, head = -Infinity): (number | null)[] {
  const taken: Slot[] = []
  return slots.map((slot) => {
    const { width, y, height, avoids = [] } = slot
    const least = Math.max(slot.from, left)
    const most = Math.min(slot.to, right) - width
    if (least > most) return null
    const walls = [{ from: head, to: head }, ...taken.filter((other) => Math.abs(other.y - y) < height)]
    const places = [
      Math.min(most, Math.max(least, slot.preferredX)),
      ...avoids.map((at) => at + 2 * GAP),
      ...walls.flatMap(({ from, to }) => [to + GAP, from - GAP - width]),
    ]
    const free = places.filter(
      (at) => at >= least && at <= most && walls.every(({ from, to }) => at > to || at + width < from),
    )
    const x = free.find((at) => avoids.every((point) => point < at || point > at + width)) ?? free[0]
    if (x !== undefined) taken.push({ ...slot, from: x, to: x + width })
    return x ?? null
  })
}
