import type { Size } from '../../../../ui/use-size.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { Room, Spot } from '../../../../ui/stage/scene/plan.ts'

/** Two houses and the space for what passes between them: in the middle, or below them on a narrow stage. */
export interface Street {
  narrow: boolean
  houses: readonly [Spot & Size, Spot & Size]
  ground: number
  middle: Box
}

export const leastStreet = (narrow: boolean): Size =>
  narrow ? { width: 380, height: 530 } : { width: 1240, height: 620 }

/** `top` is the height of whatever lies above the street. */
export function streetIn({ width, height, narrow }: Room, top = 0): Street {
  const all = Math.min(width, narrow ? 440 : 1440)
  const left = (width - all) / 2
  const y = top + (height - top - leastStreet(narrow).height) / 2
  const size = narrow ? { width: 160, height: 222 } : { width: 330, height: 560 }
  const margin = narrow ? 16 : 36 + (all - 1240) / 5
  const ground = y + size.height + (narrow ? 4 : 14)
  const house = (x: number) => ({ x, y: ground - size.height / 2, ...size })
  const inner = margin + size.width + 20
  return {
    narrow,
    ground,
    houses: [house(left + margin + size.width / 2), house(left + all - margin - size.width / 2)],
    middle: narrow
      ? { x: left + 12, y: ground + 34, width: all - 24, height: 266 }
      : { x: left + inner, y: y + 14, width: all - 2 * inner, height: size.height },
  }
}
