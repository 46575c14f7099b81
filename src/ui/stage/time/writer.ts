import { contains } from '../../../base/space-time/labels.ts'
import { type Box, boxAround, clamp, overlaps, type Point } from '../geometry.ts'
import { inset, middleOf } from '../scene/layout.ts'
import type { Wordings } from '../text/fit.ts'
import { textWidth } from '../text/measure.ts'
import type { Words } from './time-chart.ts'

export interface Style extends Words {
  size: number
  weight?: number
  /** On a plate, as a `Tag`. */
  isTag?: boolean
}

/** A text that has found its place. */
export type Written = Style & { text: string; box: Box; isInside: boolean }

/** A place to try for a text of this size. */
export type Place = (width: number, height: number) => Point & { within?: Box; isInside?: boolean }

export const wordingsOf = (text: Wordings = []): readonly string[] => (typeof text === 'string' ? [text] : text)

export const widthOf = (text = '', size: number, weight = 640): number =>
  Math.max(...text.split('\n').map((line) => textWidth(line, size, weight)))

/** Places texts so that none touches another, covers a shape or leaves the bounds. Earlier ones have precedence. */
export class Writer {
  readonly written: Written[] = []
  /** Only a text that is meant to be inside a shape may cover one. */
  readonly shapes: Box[] = []
  readonly bounds: Box
  readonly least: number

  constructor(bounds: Box, least: number) {
    this.bounds = bounds
    this.least = least
  }

  /** Tries each wording in each place, at its size and then at the least one. Returns one text or none. */
  write(style: Style, ...places: Place[]): Written[] {
    const sizes = new Set([Math.max(this.least, style.size), Math.max(this.least, style.size - 3), this.least])
    for (const text of wordingsOf(style.text).filter(Boolean))
      for (const size of sizes) {
        const width = widthOf(text, size, style.weight) + (style.isTag ? 16 : 0)
        const height = style.isTag ? size + 10 : size * (1.25 * text.split('\n').length - 0.05)
        for (const place of places) {
          const { within = this.bounds, isInside = false, ...middle } = place(width, height)
          const box = boxAround(middle, width / 2, height / 2)
          if (!contains(within, box) || !this.isFree(box, isInside)) continue
          this.written.push({ ...style, text, size, box, isInside })
          return this.written.slice(-1)
        }
      }
    return []
  }

  private isFree(box: Box, isInside: boolean): boolean {
    const padded = inset(box, -3, 0)
    return (
      contains(this.bounds, box) &&
      !this.written.some((one) => overlaps(one.box, padded)) &&
      (isInside || !this.shapes.some((shape) => overlaps(shape, box)))
    )
  }
}

/** At the start (0), in the middle (0.5) or at the end (1) of a box. */
export const inside =
  (within: Box, share = 0.5): Place =>
  (width) => ({
    x: within.x + width / 2 + (within.width - width) * share,
    y: middleOf(within).y,
    within,
    isInside: true,
  })

/** After, above, below and before a box. Above and below, the text slides to stay within `area`. */
export function around(box: Box, area: Box): Record<'after' | 'above' | 'below' | 'before', Place> {
  const { x, y } = middleOf(box)
  const slid = (width: number) => clamp(x, area.x + width / 2, area.x + area.width - width / 2)
  return {
    after: (width) => ({ x: box.x + box.width + 7 + width / 2, y, within: area }),
    above: (width, height) => ({ x: slid(width), y: box.y - 2 - height / 2, within: area }),
    below: (width, height) => ({ x: slid(width), y: box.y + box.height + 2 + height / 2, within: area }),
    before: (width) => ({ x: box.x - 7 - width / 2, y, within: area }),
  }
}
