import type { ProcessId } from '../../../../kit/index.ts'
import { AERIAL, clamp, type Room } from '../../../../ui/index.ts'
import { bridgeLayout, type Sizes } from '../stage/layout.ts'
import { cornerStand, type SandboxLayout } from './layout.ts'
import type { Parts } from './parts.ts'

export const leastBare = () => ({ width: 300, height: 200 })

/** Only the servers, as large as possible: in the welcome, and beside a panel. An upright stage has room below them. */
export function layOutBare(room: Room, ids: readonly ProcessId[], parts: Parts): SandboxLayout {
  const { width, height, narrow } = room
  const step = Math.min(260, (width - (narrow ? 16 : 56)) / ids.length)
  const first = (width - step * (ids.length - 1)) / 2
  const size = Math.round(Math.min(step * (narrow ? 0.84 : 0.64), height * 0.36, 170))
  const font = narrow ? 13 : step >= 180 && height >= 420 ? 17 : 14
  const shelf = Math.round(font * (font > 14 ? 3.6 : 3.2))
  const isUpright = height > Math.max(340, width * 0.75)
  const sky = Math.round(isUpright ? height * 0.3 : clamp(height * 0.25, 30, Math.min(150, width * 0.16)))
  const top = (narrow || height < 420 ? 18 : 40) + sky + Math.round(size * (1 + AERIAL - 0.09))
  const floor = isUpright ? top : Math.min(height - shelf - 4, Math.round((height + top - shelf) / 2))
  const below = isUpright ? height - floor - shelf : 0
  const stands = [cornerStand(1, width), cornerStand(-1, width)] as const
  const sizes: Sizes = { width, size, step, first, floor, shelf, below, person: 0, font, piers: [], stands }
  const none = { y: height, height: 0 }
  return {
    ...bridgeLayout(room, ids, sizes, sky),
    parts,
    bands: { banner: none, logs: { y: floor + shelf + 10, height: below - 14 }, data: none, rules: 'line' },
    area: { x: 0, y: 12, width, height: floor - 16 },
  }
}
