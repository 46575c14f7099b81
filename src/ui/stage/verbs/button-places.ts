import { pathThrough } from '../../../base/space-time/plane.ts'
import { add, between, type Box, boxAround, clamp, distance, overlaps, type Point, steps } from '../geometry.ts'
import { clearance, type Line } from '../scene/cut-lines.ts'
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
  [0, -1],
  [0, 1],
] as const

/** A place's distance from the middle. One beyond the edge stays close to it, however large the mark is. */
const offsetOf = (share: number, half: number): number => clamp(share * half, -half - 12, half + 12)

/** Half the width of a finger's target, in pixels. */
const FINGER = 22

const TEXT = '.stage-picture:not(.stage-moving) text'
const OVER = '.stage-over > *'
const ARROW_ENDS = '.cut-way > :not(:first-child)'

export function placeButtons(stage: Element): void {
  placeLetters(stage)
  placeHeals(stage)
  nudgeSigns(stage)
  placePowerButtons(stage)
  breakWalls(stage)
}

const boxesIn = (stage: Element, ...selectors: string[]): Box[] =>
  [...stage.querySelectorAll(selectors.join())]
    .map((one) => one.getBoundingClientRect())
    .filter(({ width }) => width > 0)

const gapTo = (at: Point, box: Box): number =>
  clearance(at, [{ ...middleOf(box), width: box.width, height: box.height }])

/** Whether a sign at this place would seem to belong to another of the boxes. */
const isAstray = (at: Point, own: Box, all: readonly Box[]): boolean =>
  all.some((box) => gapTo(middleOf(own), box) > 0 && gapTo(at, box) < gapTo(at, own) + 8)

/**
 * Moves each power button that covers text, another button or a neighbour to a free place around its server. A button
 * without one is `data-crowded`, and shows only on hover and focus. Labs draw freely, so this measures the page.
 */
function placePowerButtons(stage: Element): void {
  const buttons = [...stage.querySelectorAll<SVGGElement>('.power:not([data-placed])')]
  if (buttons.length === 0) return
  const taken = boxesIn(stage, TEXT, OVER, ARROW_ENDS, '.status-badge, .cut-label, .side-mark, .mark .verb-face')
  const servers = boxesIn(stage, '.server-hit')
  const middles = servers.map((box) => boxAround(middleOf(box), 4, 4))
  const room = stage.getBoundingClientRect()
  const moves = buttons.map((button) => {
    const disc = button.querySelector('.verb-disc') as SVGGElement
    const { a: scale = 1, e: x = 0, f: y = 0 } = button.getScreenCTM() ?? {}
    const server = button.previousElementSibling?.querySelector('.server-hit')?.getBoundingClientRect() ?? room
    const r = 13 * scale
    // An enlarged stage has larger buttons, which must still leave the server's middle free.
    const finger = FINGER * Math.max(1, scale)
    const cost = (at: Point) =>
      Number(at.x - r < room.left || at.x + r > room.right || at.y - r < room.top || at.y + r > room.bottom) * 10 +
      middles.filter((box) => overlaps(box, boxAround(at, finger - 4, finger - 4))).length * 100 +
      Number(isAstray(at, server, servers)) * 5 +
      taken.filter((box) => overlaps(box, boxAround(at, r, r))).length
    const reach = (size: number) => Math.max(finger + 1, size / 2 - 4 * scale)
    const around = PLACES.map(([dx, dy]) => ({
      x: middleOf(server).x + offsetOf(dx, reach(server.width)),
      y: middleOf(server).y + offsetOf(dy, reach(server.height)),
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

/** Moves each side's letter to the freest place on the edge of its tint. */
function placeLetters(stage: Element): void {
  const letters = [...stage.querySelectorAll<SVGGElement>('.side-mark')]
  if (letters.length === 0) return
  const words = `${TEXT}:not(.side-mark *, .cut-between *)`
  const taken = boxesIn(stage, words, OVER, '.status-badge, [data-placed] .verb-face')
  const tints = boxesIn(stage, '.side-tint')
  const room = stage.getBoundingClientRect()
  const moves = letters.map((letter, i) => {
    const { a: scale = 1 } = letter.getScreenCTM() ?? {}
    const [tint = room, r] = [tints[i], 11 * scale]
    const placeOf = (dx: number, dy: number) =>
      add(middleOf(tint), { x: offsetOf(dx, tint.width / 2 - 7 * scale), y: offsetOf(dy, tint.height / 2 - 7 * scale) })
    const cost = (at: Point) =>
      Number(gapTo(at, room) > -r) * 10 +
      taken.filter((box) => overlaps(box, boxAround(at, r, r))).length * 2 +
      Number(isAstray(at, tint, tints))
    const home = placeOf(1, 1)
    const at = [...PLACES.map(([dx, dy]) => placeOf(-dx, -dy)), middleOf(tint)].reduce((best, one) =>
      cost(one) < cost(best) ? one : best,
    )
    taken.push(boxAround(at, r, r))
    return { letter, to: `translate(${(at.x - home.x) / scale} ${(at.y - home.y) / scale})` }
  })
  for (const { letter, to } of moves) letter.setAttribute('transform', to)
}

/** Nearby places for *Heal*, in stage units. */
const SHIFTS = [0, -30, 30, -60, 60, -90, 90].flatMap((y) => [0, -60, 60].map((x) => ({ x, y })))
/** The places that are tried if all nearby ones are taken. */
const FAR_SHIFTS = steps(-150, 151, 15).flatMap((y) => steps(-360, 361, 20).map((x) => ({ x, y })))

/** Moves each label of a cut that covers text to the nearest free place, on its wall if possible. */
function placeHeals(stage: Element): void {
  for (const plate of stage.querySelectorAll<SVGGElement>('.cut-between:not(:hover) > .verb-plate')) {
    const taken = [...stage.querySelectorAll(`${TEXT}, ${OVER}, ${ARROW_ENDS}, .server-hit`)].flatMap((one) =>
      plate.contains(one) ? [] : one.getBoundingClientRect(),
    )
    const isFree = (box: Box) => !taken.some((other) => overlaps(box, other))
    const now = (plate.querySelector('rect') as Element).getBoundingClientRect()
    if (isFree(now)) continue
    const { a: scale = 1, e: x = 0, f: y = 0 } = (plate.parentNode as SVGGElement).getScreenCTM() ?? {}
    const room = inset(stage.getBoundingClientRect(), now.width, now.height)
    const onWall = wallsIn(stage)
      .map(({ points }) => points.map(({ onPage }) => onPage))
      .find((points) => points.some((point) => distance(point, { x, y }) < now.height))
    const at = [onWall ?? [], ...[SHIFTS, FAR_SHIFTS].map((all) => all.map((shift) => add({ x, y }, shift, scale)))]
      .flatMap((places) => places.toSorted((a, b) => distance(a, { x, y }) - distance(b, { x, y })))
      .find((place) => {
        const box = boxAround(place, now.width / 2 + 2, now.height / 2 + 2)
        return overlaps(box, room) && isFree(box)
      })
    if (at !== undefined) plate.setAttribute('transform', `translate(${(at.x - x) / scale} ${(at.y - y) / scale})`)
  }
}

/** The crosses of lost messages, and each *Heal* that belongs to one gap or link. */
const SIGNS = '[data-state="lost"] .message-cross, .heal-cross, .cut-label:not(.cut-between) > .verb-plate'
const NUDGES = steps(-36, 37, 6)
  .flatMap((y) => steps(-24, 25, 6).map((x) => ({ x, y })))
  .toSorted((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y))

/** Moves each of these signs a little, if that uncovers words. */
function nudgeSigns(stage: Element): void {
  const signs = [...stage.querySelectorAll<SVGGElement>(`:is(${SIGNS}):not(:hover)`)]
  if (signs.length === 0) return
  for (const { style } of signs) style.translate = ''
  const words = boxesIn(stage, `${TEXT}:not(.cut-label *)`)
  const heals = boxesIn(stage, '.cut-label rect')
  const arrows = boxesIn(stage, ARROW_ENDS)
  const moves = signs.map((sign) => {
    const shape = sign.querySelector('rect') ?? sign.querySelector('circle:not(.verb-hit)') ?? sign
    const box = shape.getBoundingClientRect()
    const { a: scale = 1 } = sign.ownerSVGElement?.getScreenCTM() ?? {}
    const taken = [...words, ...(sign.matches('.message-cross') ? heals : sign.matches('.verb-plate') ? arrows : [])]
    const boxAt = (nudge: Point) => boxAround(add(middleOf(box), nudge, scale), box.width / 2, box.height / 2)
    return { sign, by: NUDGES.find((nudge) => !taken.some((other) => overlaps(boxAt(nudge), other))) }
  })
  for (const { sign, by } of moves) if (by?.x || by?.y) sign.style.translate = `${by.x}px ${by.y}px`
}

/** Each wall, with a point every few units. */
const wallsIn = (stage: Element) =>
  [...stage.querySelectorAll<SVGGElement>('.cut-wall')].map((wall) => {
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = wall.getAttribute('data-line')?.split(' ').map(Number) ?? []
    const line: Line = [
      { x: x1, y: y1 },
      { x: x2, y: y2 },
    ]
    const { a: scale = 1, e: x = 0, f: y = 0 } = wall.getScreenCTM() ?? {}
    const points = [...steps(0, 1, 4 / distance(...line)), 1].map((share) => between(...line, share))
    return { wall, scale, points: points.map((at) => ({ at, onPage: add({ x, y }, at, scale) })) }
  })

/** Leaves out the parts of each wall that would cross text, a button, a person, or what a lab marks as `before-walls`. */
function breakWalls(stage: Element): void {
  const walls = wallsIn(stage)
  if (walls.length === 0) return
  const figures = '.before-walls, .side-banner, .bubble, .client-figure, .power[data-shown] .verb-face'
  const taken = boxesIn(stage, `${TEXT}:not(.cut-label *)`, figures)
  for (const { wall, scale, points } of walls) {
    const pieces: Point[][] = [[]]
    for (const { at, onPage } of points) {
      if (taken.some((box) => overlaps(box, boxAround(onPage, 2 * scale, 6 * scale)))) pieces.push([])
      else pieces.at(-1)?.push(at)
    }
    const d = pieces
      .map((piece) => (piece.length < 3 ? '' : pathThrough(piece.toSpliced(1, piece.length - 2))))
      .join('')
    for (const path of wall.children) if (path.getAttribute('d') !== d) path.setAttribute('d', d)
  }
}
