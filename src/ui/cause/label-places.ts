import type { Box, Point } from '../../base/space-time/plane.ts'
import { contains } from '../../base/space-time/labels.ts'
import { overlaps } from '../stage/geometry.ts'
import { inset } from '../stage/scene/layout.ts'

export type Segment = readonly [Point, Point]

/** A label that has been placed: its box, and its text broken into lines. */
export interface Label {
  box: Box
  lines: readonly string[]
}

/** The point of the box that is nearest to the given one. */
export const nearestIn = ({ x, y, width, height }: Box, point: Point): Point => ({
  x: Math.max(x, Math.min(point.x, x + width)),
  y: Math.max(y, Math.min(point.y, y + height)),
})

/** Clips the segment to the box, one axis after the other. */
export function crosses([a, b]: Segment, box: Box): boolean {
  let enter = 0
  let leave = 1
  const axes = [
    { start: a.x, change: b.x - a.x, low: box.x, high: box.x + box.width },
    { start: a.y, change: b.y - a.y, low: box.y, high: box.y + box.height },
  ]
  for (const { start, change, low, high } of axes) {
    if (change === 0 && (start < low || start > high)) return false
    if (change === 0) continue
    const ends = [(low - start) / change, (high - start) / change]
    enter = Math.max(enter, Math.min(...ends))
    leave = Math.min(leave, Math.max(...ends))
  }
  return enter <= leave
}

/** A label's possible place. Of the free ones, that with the least cost is taken. */
export interface Choice extends Label {
  cost: number
}

/** Finds each label a place where it touches no arrow and no other label. */
export class LabelPlaces {
  readonly #frame: Box
  readonly #taken: Box[]
  readonly #arrows: Segment[] = []
  readonly #avoided: { box: Box; cost: number }[] = []

  constructor(frame: Box, taken: readonly Box[] = []) {
    this.#frame = frame
    this.#taken = [...taken]
  }

  take(box: Box): void {
    this.#taken.push(box)
  }

  addArrow(line: Segment): void {
    this.#arrows.push(line)
  }

  /** A label may lie on this box, at a cost. */
  avoid(box: Box, cost: number): void {
    this.#avoided.push({ box, cost })
  }

  /** @param own The label's arrow. It should not lie as close to any other. */
  place(choices: readonly Choice[], own?: Segment): Label | null {
    const costs = choices
      .map((one) => ({ ...one, box: this.#pushedIn(one.box) }))
      .filter(({ box }) => this.#isFree(box))
      .map((one) => ({ ...one, cost: this.#costOf(one, own) }))
    const [best] = costs.toSorted((a, b) => a.cost - b.cost)
    if (best !== undefined) this.take(best.box)
    return best ?? null
  }

  /** A label beside an outer lane may reach over the edge of a phone. */
  #pushedIn(box: Box): Box {
    const { x, width } = this.#frame
    return { ...box, x: Math.max(x + 2, Math.min(box.x, x + width - box.width - 2)) }
  }

  #isFree(box: Box): boolean {
    const isInside = contains(this.#frame, box)
    const padded = inset(box, -1.5)
    return (
      isInside && !this.#taken.some((one) => overlaps(one, padded)) && !this.#arrows.some((one) => crosses(one, padded))
    )
  }

  #costOf({ box, cost }: Choice, own: Segment | undefined): number {
    const near = own === undefined ? [] : this.#arrows.filter((one) => one !== own && crosses(one, inset(box, -12)))
    const crowded = this.#taken.filter((one) => overlaps(one, inset(box, -6))).length
    return this.#avoided.reduce(
      (all, one) => all + (overlaps(one.box, box) ? one.cost : 0),
      cost + 4 * near.length + crowded,
    )
  }
}

/** The text on one line, and on up to `most` lines of about equal length. */
export function wrappings(text: string, most = 3): string[][] {
  const words = text.replaceAll(/ ([=×]|m?s\b|(?<=[a-z] )\d+(?=,|$))|(?<==) /g, '\u00A0$1').split(' ')
  const ways = Array.from({ length: most }, (_, i) => i + 1).map((count) => {
    const lines = ['']
    for (const word of words) {
      const last = lines.at(-1) ?? ''
      if (last !== '' && lines.length < count && last.length + word.length / 2 > text.length / count) lines.push(word)
      else lines[lines.length - 1] = last === '' ? word : `${last} ${word}`
    }
    return lines.map((line) => line.replaceAll('\u00A0', ' '))
  })
  return ways.filter((lines, i) => lines.length === i + 1)
}
