import { tag, type Values } from './markup.ts'

/** An image under construction: its definitions, and the letters that it uses from each font. */
export class Sheet {
  readonly defs: string[] = []
  /** Characters by the family that they are set in. */
  readonly letters = new Map<string, Set<string>>()
  /** The image's origin, in screen coordinates. */
  readonly left: number
  readonly top: number
  readonly #ids = new Map<string, string>()

  constructor(left: number, top: number) {
    this.left = left
    this.top = top
  }

  /** Defines an element that others refer to, once. Returns the reference. */
  define(name: string, values: Values, inside: string): string {
    const key = tag(name, values, inside)
    if (!this.#ids.has(key)) {
      const id = `d${this.#ids.size + 1}`
      this.#ids.set(key, id)
      this.defs.push(tag(name, { id, ...values }, inside))
    }
    return `url(#${this.#ids.get(key)})`
  }

  /** Clips the content to these shapes. */
  clipped(inside: string, shapes: string): string {
    return inside === '' ? '' : tag('g', { 'clip-path': this.define('clipPath', {}, shapes) }, inside)
  }

  sets(family: string, text: string): void {
    const letters = this.letters.get(family) ?? new Set()
    for (const letter of text) letters.add(letter)
    this.letters.set(family, letters)
  }
}

/** Gives the content this opacity. */
export function faded(inside: string, opacity: string): string {
  return opacity === '1' || opacity === '' || inside === '' ? inside : tag('g', { opacity }, inside)
}
