import { range } from 'd3'
import { memo, type RefObject, useId, useLayoutEffect, useRef } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { useStage } from '../../../../ui/stage/stage-context.ts'
import { Fade, land, tint, Tree } from '../Scenery.tsx'
import { Messenger } from './figures.tsx'
import { groundAt, roadBetween, type Terrain } from './terrain.ts'

/** Sky, hills and road. The sun is the clock: it clears the ridge at dawn. */
export const Landscape = memo(function Landscape(props: { terrain: Terrain; dawn: Micros; isDawn: boolean }) {
  const { terrain, dawn, isDawn } = props
  const { width, height: bottom, floor, crest, size, narrow } = terrain
  const id = useId()
  const sun = { x: width / 2 - (narrow ? 0 : 190 * size), y: floor - (narrow ? 210 : 100) * size, r: 44 * size }
  const disc = useRef<SVGGElement>(null)
  useFollow(
    disc,
    (now) => `translate(${sun.x} ${(sun.y + sun.r * (2.8 - 3.2 * clamp((5 * now) / dawn - 4, 0, 1))).toFixed(1)})`,
  )
  const ridge = (x: number) =>
    sun.y + size * (12 * Math.cos((x - sun.x) / 110 / size) - 7 * Math.sin((x - sun.x) / 47 / size))
  const road = roadBetween(terrain, 'A1', 'A2')
  return (
    <g aria-hidden="true">
      <Fade
        id={`${id}sky`}
        from={0}
        to={sun.y}
        colors={['var(--stage)', tint('pink-soft', 40), 'var(--orange-soft)']}
      />
      <Fade
        id={`${id}grass`}
        from={crest}
        to={bottom}
        colors={[40, 28, 16, 7, 0].map((share) => tint('green', share))}
      />
      <rect width={width} height={floor} fill={`url(#${id}sky)`} />
      <Night terrain={terrain} isOver={isDawn} />
      <g ref={disc} fill="#f5a23b">
        <circle r={sun.r * 2.3} opacity={0.08} />
        <circle r={sun.r * 1.6} opacity={0.14} />
        <circle r={sun.r} opacity={0.85} />
      </g>
      <path d={land(width, ridge, floor + 56 * size)} style={{ fill: tint('violet', 15) }} />
      <path
        d={land(width, (x) => floor - size * (62 + 8 * Math.cos((x - width / 2) / 120 / size)), floor + 1)}
        style={{ fill: tint('green', 11) }}
      />
      <path
        d={land(width, (x) => floor + 2 - 46 * size * Math.exp(-(((x - width / 2) / (190 * size)) ** 6)), floor + 4)}
        fill={`url(#${id}grass)`}
      />
      <path d={land(width, (x) => groundAt(terrain, x), bottom)} fill={`url(#${id}grass)`} />
      {width >= 1300 &&
        [-0.455, -0.42, -0.385, 0.4, 0.445].map((share, i) => (
          <Tree
            key={share}
            x={width * (0.5 + share)}
            y={floor + size * (150 + 34 * (i % 2))}
            size={size * (1.1 + 0.35 * (i % 2))}
          />
        ))}
      {road !== null && <path className="generals-road" d={pathOf(road, 0, 1, 80)} strokeWidth={17 * size} />}
    </g>
  )
})

/** The night sky, which fades at dawn. */
function Night({ terrain: { width, floor, speechHeight, size }, isOver }: { terrain: Terrain; isOver: boolean }) {
  const id = useId()
  const star = (i: number) =>
    `M${(width * ((i * 0.381) % 1)).toFixed()} ${(speechHeight * 0.7 + ((i * i * 0.137) % 1) * (floor - speechHeight) * 0.5).toFixed()}h0`
  return (
    <g className="generals-night" opacity={isOver ? 0 : 1}>
      <Fade
        id={id}
        from={0}
        to={floor}
        colors={['var(--stage)', ...[42, 58, 52, 36].map((share) => tint('violet', share))]}
      />
      <rect width={width} height={floor} fill={`url(#${id})`} />
      <path d={range(1, 40).map(star).join('')} stroke="#fff" strokeWidth={3.5} strokeLinecap="round" />
      <path
        transform={`translate(${width / 2 + 130 * size} ${speechHeight + (width < 1300 ? 48 : 26 * size)}) scale(${size})`}
        d="M8 -25a26 26 0 1 0 17 33a22 22 0 0 1 -17 -33z"
        fill="#fff6d6"
      />
    </g>
  )
}

/** The figure that carries a message. The letter below it is the message's own mark. */
export function Runner({ terrain, flight }: { terrain: Terrain; flight: Flying }) {
  const { from, to, sentAt, arrivesAt, endsAt, hue } = flight
  const figure = useRef<SVGGElement>(null)
  const road = roadBetween(terrain, from, to, 7)
  useFollow(figure, (now) => {
    if (road === null || now < sentAt || now >= endsAt) return 'scale(0)'
    const { x, y } = road(clamp((now - sentAt) / Math.max(1, arrivesAt - sentAt), 0, 1))
    return `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${Math.sign(road(1).x - road(0).x) * terrain.size * 1.3} ${terrain.size * 1.3})`
  })
  return (
    <g ref={figure} className="figure" aria-hidden="true" style={{ color: hueColor(hue) }}>
      <Messenger />
    </g>
  )
}

/** Moves an element with simulated time, outside React. */
function useFollow(element: RefObject<SVGGElement | null>, transformAt: (now: Micros) => string): void {
  const { cursor } = useStage()
  useLayoutEffect(() => {
    const move = (now: Micros) => element.current?.setAttribute('transform', transformAt(now))
    move(cursor.now())
    return cursor.subscribe(move)
  })
}
