import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Room } from '../../../../ui/stage/scene/plan.ts'
import { friendsAmong, type Sheet } from '../diagram/sheet.ts'

export const leastPair = (narrow: boolean) => (narrow ? { width: 380, height: 530 } : { width: 1200, height: 620 })

/** Two broad lanes, with room for speech bubbles outside them and for the comparison below. */
export function pairSheetOf({ width, height, narrow }: Room, processes: readonly Standing[]): Sheet {
  const friends = friendsAmong(processes)
  const all = Math.min(width, narrow ? 440 : 1440)
  const left = (width - all) / 2
  const top = narrow ? 0 : (height - 620) / 2
  const pitch = narrow ? 96 : 216
  const frame = narrow
    ? { x: left, y: 84, width: all, height: height - 84 - 128 }
    : { x: left + 180, y: top, width: all - 220, height: 484 }
  const at = (along: number, lane: number) =>
    narrow
      ? { x: width / 2 + (lane - 0.5) * pitch, y: frame.y + along }
      : { x: frame.x + along, y: top + 130 + lane * pitch }
  const spot = (lane: number) =>
    narrow
      ? { x: at(0, lane).x, y: 42, width: 70, height: 72 }
      : { x: left + 100, y: at(0, lane).y, width: 110, height: 170 }
  return {
    narrow,
    friends,
    frame,
    card: narrow
      ? { x: left + 10, y: height - 120, width: all - 20, height: 114 }
      : { x: width / 2 - 500, y: top + 488, width: 1000, height: 120 },
    length: narrow ? frame.height : frame.width,
    pitch,
    radius: narrow ? 15 : 27,
    zooms: narrow ? [0.85, 1] : [2.3, 3.4],
    edges: narrow ? [0.5 - all / 2 / pitch, 0.5 + all / 2 / pitch] : [-130 / pitch, 354 / pitch],
    at,
    spots: new Map(friends.map((id, lane) => [id, spot(lane)])),
  }
}
