import { memo, useEffect, useRef } from 'react'
import { clearCanvas, type ColourName, paletteOf, type Point, type Size } from '../../../../ui/index.ts'

interface MultitudeProps extends Size {
  spots: readonly (Point & { r: number })[]
  /** A letter for each spot: `L` if it is lit, `o` if it has older news, `u` if neither, and `d` if it is down. */
  states: string
  colour: ColourName
  older: ColourName | undefined
}

/** Servers in miniature. SVG could not draw a thousand of them in a frame, so they are stamped on a canvas. */
export const Multitude = memo(function Multitude({ spots, states, colour, older, width, height }: MultitudeProps) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const painted = useRef({ spots, colour, states: '' })
  // A canvas is painted outside React. While servers only light up, the others are not painted again.
  useEffect(() => {
    const before = painted.current
    const isAdded = (state: string, i: number) =>
      state === before.states[i] || (state === 'L' && /[ou]/.test(before.states.charAt(i)))
    const goesOn = before.spots === spots && before.colour === colour && states.split('').every(isAdded)
    const context = goesOn ? canvas.current?.getContext('2d') : clearCanvas(canvas.current, { width, height })
    const palette = paletteOf('gossip')
    const pixels = Math.ceil(3 * Math.max(1, ...spots.map(({ r }) => r)) * window.devicePixelRatio)
    const stamps: Record<string, HTMLCanvasElement> = {
      L: stamp(palette(colour), true, pixels),
      o: stamp(palette(older ?? colour), false, pixels),
      d: stamp('#8b8c99', false, pixels, true),
      u: stamp(palette('--gossip-unlit'), false, pixels),
    }
    for (const [i, { x, y, r }] of spots.entries()) {
      const image = goesOn && states[i] === before.states[i] ? undefined : stamps[states.charAt(i)]
      if (image !== undefined) context?.drawImage(image, x - 1.5 * r, y - 1.5 * r, 3 * r, 3 * r)
    }
    painted.current = { spots, colour, states }
  }, [spots, states, colour, older, width, height])
  return <canvas ref={canvas} className="gossip-multitude" aria-hidden="true" />
})

/** Drawn in 36 units, with as many pixels as the largest server takes on the screen. */
function stamp(colour: string, isLit: boolean, pixels: number, isDown = false): HTMLCanvasElement {
  const image = Object.assign(document.createElement('canvas'), { width: pixels, height: pixels })
  const context = image.getContext('2d') as CanvasRenderingContext2D
  context.scale(pixels / 36, pixels / 36)
  const box = (fill: string, alpha: number, ...shape: [x: number, y: number, w: number, h: number, r: number]) => {
    Object.assign(context, { fillStyle: fill, globalAlpha: alpha }).beginPath()
    context.roundRect(...shape)
    context.fill()
  }
  if (isLit) for (const inset of [0, 2, 4]) box(colour, 0.09, inset, inset, 36 - 2 * inset, 36 - 2 * inset, 18)
  const alpha = isLit ? 1 : 0.9
  box(colour, alpha, 17, 2, 2, 6, 1)
  box(colour, alpha, 7, 7, 22, 23, 6)
  box('#1d2536', 1, 10.5, 10, 15, 9, 4)
  context.strokeStyle = '#eaf6ff'
  if (isDown) context.stroke(new Path2D('M12.5 12.5l4 4m0 -4l-4 4M19.5 12.5l4 4m0 -4l-4 4'))
  else for (const x of [13, 20.5]) box('#eaf6ff', isLit ? 1 : 0.3, x, 12.5, 2.5, 3.5, 1)
  if (isLit) box('#fff8e4', 1, 13, 22, 10, 5, 2)
  return image
}
