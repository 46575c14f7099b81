import { type Point, spreadLanes } from '../../../../../ui/index.ts'
import { type RoomLayout, sideOf } from '../room-layout.ts'

export const SLOTS = 8

/** The places of the steps on the two lines of time. */
export function gridOf({ logs: [log], width, size, small, isWard, hasLockBars }: RoomLayout, slots: number) {
  const { x = 0, y = 0, height = 0 } = log ?? {}
  const start = x + size(190, 140)
  const end = width - x
  const high = size(isWard || hasLockBars ? 36 : 50, 25)
  const { pitch, across } = spreadLanes(slots, start, end - high / 2)
  const at = (slot: number, session: string): Point => ({
    x: across(slot),
    y: y + (sideOf(session) === 0 ? high / 2 : height - high / 2),
  })
  return { left: x, end, high, wide: pitch - size(isWard ? 24 : 8, 2), font: size(isWard ? 18 : 23, small), at }
}
export type Grid = ReturnType<typeof gridOf>
