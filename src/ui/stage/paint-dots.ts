import { getOrInsert } from '../../base/collections/maps.ts'
import type { Micros } from '../../base/units.ts'
import type { Flying } from '../../features/narration/world-view.ts'
import type { Size } from '../use-size.ts'
import type { Point } from './geometry.ts'

/** The name of a colour of the page's style sheets, such as `--accent`. */
export type ColourName = `--${string}`

/** The place and the radius of one of many marks. */
export type Dot = Point & { id: string; r: number }

/** How a dot is drawn. */
export interface DotLook {
  /** SVG path data around the origin, with a radius of about 10. */
  shape: string
  colour: ColourName
  glows: boolean
}

export type Palette = (name: ColourName) => string

/** The active theme's colours. Cached, because reading one forces a style recalculation. */
export function paletteOf(theme: string): Palette {
  return (name) => {
    const key = `${theme} ${name}`
    return getOrInsert(colours, key, () => getComputedStyle(document.documentElement).getPropertyValue(name))
  }
}

const colours = new Map<string, string>()

/** Resizes and clears the canvas. Null until it is mounted and measured. */
export function clearCanvas(canvas: HTMLCanvasElement | null, size: Size | null): CanvasRenderingContext2D | null {
  const context = canvas?.getContext('2d') ?? null
  if (canvas === null || context === null || size === null) return null
  const scale = window.devicePixelRatio
  const width = Math.round(size.width * scale)
  const height = Math.round(size.height * scale)
  if (canvas.width !== width || canvas.height !== height) {
    canvas.width = width
    canvas.height = height
  }
  context.setTransform(scale, 0, 0, scale, 0, 0)
  context.clearRect(0, 0, size.width, size.height)
  return context
}

const isSame = (a: DotLook, b: DotLook | undefined): boolean =>
  a.shape === b?.shape && a.colour === b.colour && a.glows === b.glows

/** Whether the only change is that dots have lit up. The others then need not be painted again. */
export const onlyLightsUp = (looks: readonly DotLook[], before: readonly DotLook[]): boolean =>
  looks.every((look, i) => isSame(look, before[i]) || (look.glows && !before[i]?.glows))

/** Stamps each dot, unless it is on the canvas with the same look from `before`. */
export function paintDots(
  context: CanvasRenderingContext2D,
  colour: Palette,
  dots: readonly Dot[],
  looks: readonly DotLook[],
  before?: readonly DotLook[],
): void {
  const pixels = Math.ceil(3 * Math.max(1, ...dots.map(({ r }) => r)) * window.devicePixelRatio)
  const stamps: (DotLook & { image: HTMLCanvasElement })[] = []
  for (const [i, { x, y, r }] of dots.entries()) {
    const look = looks[i]
    if (look === undefined || isSame(look, before?.[i])) continue
    const known = stamps.find((one) => isSame(look, one))
    const image = known?.image ?? stamp(look, colour(look.colour), pixels)
    if (known === undefined) stamps.push({ ...look, image })
    if (before) context.clearRect(x - r, y - r, 2 * r, 2 * r)
    context.drawImage(image, x - 1.5 * r, y - 1.5 * r, 3 * r, 3 * r)
  }
}

/** Drawn in 36 units, with as many pixels as the largest dot takes on the screen. */
function stamp({ shape, glows }: DotLook, paint: string, pixels: number): HTMLCanvasElement {
  const image = Object.assign(document.createElement('canvas'), { width: pixels, height: pixels })
  const context = image.getContext('2d') as CanvasRenderingContext2D
  const path = new Path2D(shape)
  context.setTransform(pixels / 36, 0, 0, pixels / 36, pixels / 2, pixels / 2)
  Object.assign(context, { fillStyle: paint, strokeStyle: paint, lineWidth: 2, lineJoin: 'round' }).stroke(path)
  Object.assign(context, { shadowColor: paint, shadowBlur: glows ? pixels / 4 : 0 })
  // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- the canvas's method, not an array's
  context.fill(path)
  return image
}

/** Most messages that are drawn at once. */
const MOST_FLIGHTS = 160

/** Messages under way between dots, as short streaks; an even sample where there are too many. */
export function paintFlights(
  context: CanvasRenderingContext2D,
  dots: ReadonlyMap<string, Dot>,
  flights: readonly Flying[],
  now: Micros,
): void {
  const step = Math.max(1, Math.ceil(flights.length / MOST_FLIGHTS))
  context.beginPath()
  for (let i = 0; i < flights.length; i += step) {
    const flight = flights[i]
    if (flight === undefined || now < flight.sentAt || now > flight.endsAt) continue
    const a = dots.get(flight.from)
    const b = dots.get(flight.to)
    if (a === undefined || b === undefined) continue
    const share = (now - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt)
    const tail = Math.max(0, share - 0.08)
    context.moveTo(a.x + (b.x - a.x) * tail, a.y + (b.y - a.y) * tail)
    context.lineTo(a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share)
  }
  context.stroke()
}
