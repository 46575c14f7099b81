export interface Point {
  x: number
  y: number
}

/** `x` and `y` are its top left corner. */
export interface Box extends Point {
  width: number
  height: number
}

/** A tenth of a pixel is exact enough for path data. */
export const rounded = (value: number): number => Math.round(value * 10) / 10

/** SVG path data for a line through points. */
export const pathThrough = (points: readonly Point[]): string =>
  points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${rounded(x)} ${rounded(y)}`).join('')
