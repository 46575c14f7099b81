import { type Box, boxAround, overlaps, type Point } from '../geometry.ts'
import { inset, middleOf } from '../scene/layout.ts'

/** Places around a server, in halves of its width and height. The upper right corner holds badges and timers. */
const PLACES = [
  [-1, -1],
  [-1.25, 0],
  [1, -1],
  [1.25, 0],
  [-1, 1],
  [1, 1],
  [0, -1.3],
  [0, 1.3],
] as const

/** Half the width of a finger's target, in pixels. */
const FINGER = 22

export function placeButtons(stage: Element): void {
  placeHeals(stage)
  placePowerButtons(stage)
}

/**
 * Moves each power button that covers text or another button to a free place around its server. A button without one is
 * `data-crowded`, and shows only on hover and focus. Labs draw freely, so this measures the page.
 */
function placePowerButtons(stage: Element): void {
  const buttons = [...stage.querySelectorAll<SVGGElement>('.power:not([data-placed])')]
  if (buttons.length === 0) return
  const boxes = (selector: string) =>
    [...stage.querySelectorAll(selector)].map((one) => one.getBoundingClientRect()).filter(({ width }) => width > 0)
  const taken: Box[] = boxes(
    '.stage-picture:not(.stage-moving) text, .status-badge, .cut-label, .mark .verb-face, .stage-over > *:not(.flight-menu)',
  )
  const middles = boxes('.server-hit').map((box) => boxAround(middleOf(box), 4, 4))
  const room = stage.getBoundingClientRect()
  const moves = buttons.map((button) => {
    const disc = button.querySelector('.verb-disc') as SVGGElement
    const { a: scale = 1, e: x = 0, f: y = 0 } = button.getScreenCTM() ?? {}
    const server = button.previousElementSibling?.querySelector('.server-hit')?.getBoundingClientRect() ?? room
    const r = 13 * scale
    const cost = (at: Point) =>
      Number(at.x - r < room.left || at.x + r > room.right || at.y - r < room.top || at.y + r > room.bottom) * 10 +
      middles.filter((box) => overlaps(box, boxAround(at, FINGER - 4, FINGER - 4))).length * 100 +
      taken.filter((box) => overlaps(box, boxAround(at, r, r))).length
    const reach = (size: number) => Math.max(FINGER + 1, size / 2 - 4 * scale)
    const around = PLACES.map(([dx, dy]) => ({
      x: middleOf(server).x + dx * reach(server.width),
      y: middleOf(server).y + dy * reach(server.height),
    }))
    // It stays where it is for as long as that is free, and never moves from under the pointer.
    const now = middleOf((disc.querySelector('.verb-face') as Element).getBoundingClientRect())
    const stays = button.matches(':hover') || cost(now) === 0
    const at = stays ? now : around.reduce((best, one) => (cost(one) < cost(best) ? one : best))
    const isCrowded = cost(at) > 0
    if (!isCrowded && button.hasAttribute('data-shown')) taken.push(boxAround(at, r + 1, r + 1))
    return { button, disc, isCrowded, to: stays ? null : `translate(${(at.x - x) / scale} ${(at.y - y) / scale})` }
  })
  for (const { button, disc, isCrowded, to } of moves) {
    if (to !== null) disc.setAttribute('transform', to)
    button.toggleAttribute('data-crowded', isCrowded)
  }
}

/** Nearby places for *Heal*, in stage units. */
const SHIFTS = [0, -30, 30, -60, 60, -90, 90].flatMap((y) => [0, -60, 60].map((x) => ({ x, y })))

/** Moves each *Heal* that covers text to the nearest free place. */
function placeHeals(stage: Element): void {
  for (const plate of stage.querySelectorAll<SVGGElement>('.cut-between[data-picture]:not(:hover) > .verb-plate')) {
    const taken = [...stage.querySelectorAll('.stage-picture:not(.stage-moving) text, .server-hit')].flatMap((one) =>
      plate.contains(one) ? [] : one.getBoundingClientRect(),
    )
    const isFree = (box: Box) => !taken.some((other) => overlaps(box, other))
    if (isFree((plate.querySelector('rect') as Element).getBoundingClientRect())) continue
    const { a: scale = 1, e = 0, f = 0 } = (plate.parentNode as SVGGElement).getScreenCTM() ?? {}
    const room = inset(stage.getBoundingClientRect(), 54 * scale, 28 * scale)
    const shift = SHIFTS.toSorted((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y)).find(({ x, y }) => {
      const box = boxAround({ x: e + x * scale, y: f + y * scale }, 27 * scale, 14 * scale)
      return overlaps(box, room) && isFree(box)
    })
    if (shift !== undefined) plate.setAttribute('transform', `translate(${shift.x} ${shift.y})`)
  }
}
