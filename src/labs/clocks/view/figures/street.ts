import type { Box, Gap, Placed as Standing, Point, Room, Size, Spot } from '../../../../ui/index.ts'

/** Two houses and the space for what passes between them: in the middle, or below them on a narrow stage. */
export interface Street extends Room {
  houses: readonly [Spot & Size, Spot & Size]
  ground: number
  middle: Box
}

export const leastStreet = (narrow: boolean) =>
  narrow ? { width: 380, height: 530 } : { width: 1240, height: 620, isRigid: true }

/** `below` is the height of whatever lies below the street. */
export function streetIn(room: Room, below = 0): Street {
  const { width, height, narrow } = room
  const { most, size, margin, sky, rise } = narrow ? COTTAGES : TOWN_HOUSES
  const all = Math.min(width, most)
  const left = (width - all) / 2
  const ground = (height - below - leastStreet(narrow).height) * sky + rise
  const house = (x: number) => ({ x, y: ground - size.height / 2, ...size })
  const inner = margin + size.width
  return {
    ...room,
    ground,
    houses: [house(left + margin + size.width / 2), house(left + all - margin - size.width / 2)],
    middle: narrow
      ? { x: left + 10, y: ground + 32, width: all - 20, height: 260 }
      : { x: left + inner, y: ground - size.height, width: all - 2 * inner, height: size.height },
  }
}

/** `sky` is the share of spare height that goes above the street. */
const TOWN_HOUSES = { most: 1600, size: { width: 216, height: 526 }, margin: 40, sky: 0.8, rise: 558 }
const COTTAGES = { most: 440, size: { width: 152, height: 222 }, margin: 20, sky: 0.5, rise: 232 }

/** Scissors between the first friend and everybody else. */
export function gapAt(at: Point, processes: readonly Standing[]): Gap[] {
  const ids = processes.flatMap(({ id, beside }) => (beside === null ? id : []))
  return [{ at, left: ids.slice(0, 1), right: ids.slice(1) }]
}

/** The same on the ground between two houses. */
export const streetGap = ({ width, ground, narrow }: Street, processes: readonly Standing[]): Gap[] =>
  gapAt({ x: width / 2, y: narrow ? ground - 200 : ground + 34 }, processes)

/** What the scenes of this lab have in common. They draw their letters themselves. */
export const OWN_MAIL = { className: 'clocks-stage', message: () => null, island: 'none', least: leastStreet } as const
