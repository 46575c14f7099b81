import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Room } from '../../../../ui/stage/scene/plan.ts'
import { friendsAmong, type Sheet } from '../diagram/sheet.ts'

export const leastPair = (narrow: boolean) => (narrow ? { width: 380, height: 530 } : { width: 1200, height: 620 })

/** Two broad lanes, with the plans outside them. The comparison lies between them, or below on a narrow stage. */
export function pairSheetOf({ width, height, narrow }: Room, processes: readonly Standing[]): Sheet {
  const friends = friendsAmong(processes)
  const all = Math.min(width, narrow ? 440 : 1440)
  const left = (width - all) / 2
  const top = narrow ? 0 : (height - 620) / 2
  const pitch = narrow ? 96 : 314
  const frame = narrow
    ? { x: left, y: 84, width: all, height: height - 84 - 142 }
    : { x: left + 156, y: top, width: all - 190, height: 620 }
  const zoom = Math.max(2.4, (frame.width - 88) / 350)
  const at = (along: number, lane: number) =>
    narrow
      ? { x: width / 2 + (lane - 0.5) * pitch, y: frame.y + along }
      : { x: frame.x + 64 + along, y: top + 152 + lane * pitch }
  const spot = (lane: number) =>
    narrow
      ? { x: at(0, lane).x, y: 42, width: 70, height: 72 }
      : { x: left + 92, y: at(0, lane).y, width: 100, height: 220 }
  // The card is as wide as the gaps before and after a first letter.
  return {
    narrow,
    friends,
    frame,
    card: narrow
      ? { x: left + 10, y: height - 136, width: all - 20, height: 130 }
      : { x: frame.x + 80 + 199 * zoom, y: top + 213, width: 110 * zoom - 12, height: 192 },
    length: narrow ? frame.height : frame.width - 64,
    pitch,
    radius: narrow ? 15 : 28,
    zooms: narrow ? [0.8, 1] : [2.4, zoom],
    edges: narrow ? [0.5 - all / 2 / pitch, 0.5 + all / 2 / pitch] : [-152 / pitch, 468 / pitch],
    at,
    spots: new Map(friends.map((id, lane) => [id, spot(lane)])),
  }
}
