import { useEffect, useRef } from 'react'
import { clearCanvas, paletteOf, type Size } from '../../../../ui/index.ts'
import type { Place } from './ground.ts'
import type { ServerMark } from './marks.ts'

interface MultitudeProps extends Size {
  spots: readonly Place[]
  marks: readonly ServerMark[]
}

const isSame = (a: ServerMark, b: ServerMark | undefined): boolean =>
  a.shape === b?.shape && a.colour === b.colour && a.glows === b.glows

/** SVG could not draw a thousand marks in a frame, so they are stamped on a canvas. */
export function Multitude({ spots, marks, width, height }: MultitudeProps) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const painted = useRef<Pick<MultitudeProps, 'spots' | 'marks'>>({ spots: [], marks: [] })
  // While servers only light up, the others are not painted again.
  useEffect(() => {
    const before = painted.current
    const goesOn =
      before.spots === spots &&
      marks.every((mark, i) => isSame(mark, before.marks[i]) || (mark.glows && !before.marks[i]?.glows))
    const context = goesOn ? canvas.current?.getContext('2d') : clearCanvas(canvas.current, { width, height })
    const pixels = Math.ceil(3 * Math.max(1, ...spots.map(({ r }) => r)) * window.devicePixelRatio)
    const stamps: (ServerMark & { image: HTMLCanvasElement })[] = []
    for (const [i, { x, y, r }] of spots.entries()) {
      const mark = marks[i]
      if (mark === undefined || (goesOn && isSame(mark, before.marks[i]))) continue
      const known = stamps.find((one) => isSame(mark, one))
      const image = known?.image ?? stamp(mark, pixels)
      if (known === undefined) stamps.push({ ...mark, image })
      if (goesOn) context?.clearRect(x - r, y - r, 2 * r, 2 * r)
      context?.drawImage(image, x - 1.5 * r, y - 1.5 * r, 3 * r, 3 * r)
    }
    painted.current = { spots, marks }
  }, [spots, marks, width, height])
  return <canvas ref={canvas} className="gossip-multitude" aria-hidden="true" />
}

/** Drawn in 36 units, with as many pixels as the largest server takes on the screen. */
function stamp({ shape, colour, glows }: ServerMark, pixels: number): HTMLCanvasElement {
  const image = Object.assign(document.createElement('canvas'), { width: pixels, height: pixels })
  const context = image.getContext('2d') as CanvasRenderingContext2D
  const path = new Path2D(shape)
  const paint = paletteOf('gossip')(colour)
  context.setTransform(pixels / 36, 0, 0, pixels / 36, pixels / 2, pixels / 2)
  Object.assign(context, { fillStyle: paint, strokeStyle: paint, lineWidth: 2, lineJoin: 'round' }).stroke(path)
  Object.assign(context, { shadowColor: paint, shadowBlur: glows ? pixels / 4 : 0 })
  // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- the canvas's method, not an array's
  context.fill(path)
  return image
}
