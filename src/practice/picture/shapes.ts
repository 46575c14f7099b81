import { pathThrough, type Point, rounded } from '../../base/space-time/plane.ts'
import { behindTip, headPath } from '../../base/space-time/arrows.ts'
import type { Chip, PickGroup } from '../../features/practice/figure.ts'
import type { Tone } from '../../features/practice/sketch.ts'

/** A colour of the theme, an identity colour by its number, or the pale tone of one. */
export type Paint =
  | 'ink'
  | 'dim'
  | 'line'
  | 'field'
  | 'panel'
  | 'on-strong'
  | 'scene-wood'
  | 'scene-wall'
  | Tone
  | number
  | { soft: number }

/** `x` and `y` are its middle. */
export type Box = Point & { width: number; height: number }

export type Path = { type: 'path'; d: string; fill?: Paint; stroke?: Paint; width?: number; isDashed?: boolean }
export type Text = Point & { type: 'text'; text: string; size: number; color: Paint; isBold: boolean }
export type Robot = Point & { type: 'robot'; name: string; hue: number; state?: 'leader' | 'down' | undefined }
type Person = Point & { type: 'person'; who: string; size: number }
export type Blank = Box & { type: 'blank'; part: string }
/** With a `row`, it is a cell of a table, and answers the part that is named like its row. */
export type Target = Box & { type: 'target'; group: PickGroup; value: string; row?: string; position?: number }
export type Shape = Path | Text | Robot | Person | Blank | Target

/** What a mark can name. Its note is a tag above it, `beside` it or at `spot`. In a row, it is plain text of so many `lines`. */
export type Place = Box & { spot?: Point | 'beside'; lines?: 1 | 2 }

/** A panel, laid out for a width. */
export interface Drawing {
  height: number
  shapes: readonly Shape[]
  places?: Readonly<Record<string, Place>>
  /** The number of shapes that lie below the arrows of marks. By default all do. */
  ground?: number
  /** Where such an arrow meets a place, if not at the edge of its box. */
  edgeOf?(box: Box, towards: Point): Point
}

/** The width of a picture that has room. */
export const WIDE = 660
export const ROBOT = 46

type Look = Omit<Path, 'type' | 'd'>

export const name = (text: string | number, { x, y }: Point, size = 17, color: Paint = 'ink'): Text => ({
  type: 'text',
  text: String(text),
  x,
  y,
  size,
  color,
  isBold: true,
})

export const note = (text: string | number, at: Point): Text => ({ ...name(text, at, 14, 'dim'), isBold: false })

export const line = (points: readonly Point[], look: Look): Path => ({
  type: 'path',
  d: pathThrough(points),
  ...look,
})

export function plate({ x, y, width, height }: Box, radius: number, look: Look): Path {
  const w = rounded(width - 2 * radius)
  const h = rounded(height - 2 * radius)
  const r = rounded(radius)
  const turn = (dx: number, dy: number) => `a${r} ${r} 0 0 1 ${dx * r} ${dy * r}`
  const d = `M${rounded(x - w / 2)} ${rounded(y - height / 2)}h${w}${turn(1, 1)}v${h}${turn(-1, 1)}h${-w}${turn(-1, -1)}v${-h}${turn(1, -1)}z`
  return { type: 'path', d, ...look }
}

export const card = (box: Box, fill: Paint = 'panel'): Path => plate(box, 12, { fill, stroke: 'line', width: 0.75 })

export const square = ({ x, y }: Point, size: number): Box => ({ x, y, width: size, height: size })

export const chip = (
  { text, hue }: Chip,
  box: Box,
  size: number,
  { isSolid = false, radius = 7, isDashed = false } = {},
): Shape[] => [
  plate(box, radius, { fill: isSolid ? hue : { soft: hue }, stroke: hue, isDashed }),
  name(text, box, size, isSolid ? 'on-strong' : 'ink'),
]

export function arrow(from: Point, to: Point, color: Paint, width = 2, isDashed = false): Shape[] {
  return [
    line([from, behindTip(from, to, 11)], { stroke: color, width, ...(isDashed && { isDashed }) }),
    { type: 'path', d: headPath(from, to, 11, 3 + width), fill: color },
  ]
}

export const target = (group: PickGroup, value: string | number, box: Box): Target => ({
  type: 'target',
  group,
  value: String(value),
  ...box,
})
