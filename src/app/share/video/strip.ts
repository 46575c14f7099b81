import type { Size } from '../../../ui/use-size.ts'
import { drawPart, imageOf } from '../image-export/draw.ts'
import { decoded } from '../image-export/png.ts'
import { tag } from '../image-export/markup.ts'
import { Sheet } from '../image-export/sheet.ts'

const FRAMES = 10

/** Changes a canvas that shows the frame before, so that it shows this one. */
export type Frame = (pen: CanvasRenderingContext2D) => void

/**
 * A few frames of a video in one SVG, one below the other. Opening an SVG with its font takes about as long as painting
 * it, so the frames share that cost.
 */
export class Strip {
  readonly #root: Element
  readonly #box: DOMRect
  readonly #sheet: Sheet
  readonly #pictures: string[] = []
  /** For each frame, the place of its picture. Null if it looks like the frame before. */
  readonly #rows: (number | null)[] = []

  constructor(root: Element) {
    this.#root = root
    this.#box = root.getBoundingClientRect()
    this.#sheet = new Sheet(this.#box.left, this.#box.top)
  }

  get isFull(): boolean {
    return this.#rows.length === FRAMES
  }

  /** Adds what the page shows now. */
  add(): void {
    const picture = drawPart(this.#root, this.#sheet, this.#box)
    if (picture === this.#pictures.at(-1)) return this.repeat()
    this.#rows.push(this.#pictures.length)
    this.#pictures.push(picture)
  }

  repeat(): void {
    this.#rows.push(null)
  }

  /** The frames for a canvas of this size. */
  async frames(canvas: Size): Promise<Frame[]> {
    const { width, height } = this.#box
    const count = Math.max(1, this.#pictures.length)
    const inside = this.#pictures.map((picture, row) => tag('svg', { y: row * height, width, height }, picture))
    const { svg } = await imageOf(inside.join(''), this.#sheet, { width, height: count * height }, '')
    const image = await decoded(svg, canvas.width, count * canvas.height)
    return this.#rows.map((row) => (pen) => {
      if (row !== null) pen.drawImage(image, 0, -row * canvas.height, canvas.width, count * canvas.height)
    })
  }
}
