import { area, range } from 'd3'
import { memo, type RefObject, useId, useLayoutEffect, useRef } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { useStage } from '../../../../ui/stage/stage-context.ts'
import { Fade, tint } from '../Scenery.tsx'
import { Messenger } from './figures.tsx'
import { groundAt, roadBetween, type Terrain } from './terrain.ts'

/** Sky, hills and road. The sun is the clock: it clears the ridge at dawn. */
export const Landscape = memo(function Landscape({ terrain, dawn }: { terrain: Terrain; dawn: Micros }) {
  const { width, floor, crest, bottom, size, narrow } = terrain
  const id = useId()
  const sun = { x: width / 2 - (narrow ? 0 : 190 * size), y: floor - (narrow ? 210 : 100) * size, r: 44 * size }
  const disc = useRef<SVGGElement>(null)
  useFollow(disc, (now) => `translate(${sun.x} ${(sun.y + sun.r * (1.3 - 1.7 * clamp(now / dawn, 0, 1))).toFixed(1)})`)
  const land = (top: (x: number) => number, base: number) =>
    area<number>()
      .x((x) => x)
      .y0(base)
      .y1(top)(range(0, width + 8, 8)) ?? ''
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
      <Fade id={`${id}grass`} from={crest} to={bottom} colors={[40, 29, 17, 0].map((share) => tint('green', share))} />
      <rect width={width} height={floor} fill={`url(#${id}sky)`} />
      <g ref={disc} fill="#f5a23b">
        <circle r={sun.r * 2.3} opacity={0.08} />
        <circle r={sun.r * 1.6} opacity={0.14} />
        <circle r={sun.r} opacity={0.85} />
      </g>
      <path d={land(ridge, floor + 56 * size)} style={{ fill: tint('violet', 15) }} />
      <path
        d={land((x) => floor - size * (62 + 8 * Math.cos((x - width / 2) / 120 / size)), floor + 1)}
        style={{ fill: tint('green', 11) }}
      />
      <path d={land((x) => groundAt(terrain, x), bottom)} fill={`url(#${id}grass)`} />
      {road !== null && <path className="generals-road" d={pathOf(road, 0, 1, 80)} strokeWidth={17 * size} />}
    </g>
  )
})

/** The figure that carries a message. The letter below it is the message's own mark. */
export function Runner({ terrain, flight }: { terrain: Terrain; flight: Flying }) {
  const { from, to, sentAt, arrivesAt, endsAt, hue } = flight
  const figure = useRef<SVGGElement>(null)
  const road = roadBetween(terrain, from, to, 4)
  useFollow(figure, (now) => {
    if (road === null || now < sentAt || now >= endsAt) return 'scale(0)'
    const { x, y } = road(clamp((now - sentAt) / Math.max(1, arrivesAt - sentAt), 0, 1))
    return `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${Math.sign(road(1).x - road(0).x) * terrain.size} ${terrain.size})`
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
