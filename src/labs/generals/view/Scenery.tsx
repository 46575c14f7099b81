import { area, range } from 'd3'
import { useId } from 'react'
import type { Point } from '../../../ui/stage/geometry.ts'
import { pathOf, type Route } from '../../../ui/stage/scene/plan.ts'

export const tint = (color: string, share: number): string =>
  `color-mix(in srgb, var(--${color}) ${share}%, var(--stage))`

/** A vertical gradient between two heights. */
export function Fade({ id, from, to, colors }: { id: string; from: number; to: number; colors: readonly string[] }) {
  return (
    <linearGradient id={id} gradientUnits="userSpaceOnUse" x2={0} y1={from} y2={to}>
      {colors.map((color, i) => (
        <stop key={color} offset={i / (colors.length - 1)} style={{ stopColor: color }} />
      ))}
    </linearGradient>
  )
}

/** The outline of land across the stage, between a height for each x and a base line. */
export const land = (width: number, top: (x: number) => number, base: number): string =>
  area<number>()
    .x((x) => x)
    .y0(base)
    .y1(top)(range(0, width + 8, 8)) ?? ''

interface CountryProps {
  width: number
  height: number
  horizon: number
  /** The colour of the sky at the horizon. */
  sky: string
  size: number
  /** The height of the meadow in front. */
  ground(x: number): number
}

/** Sky, two distant ridges and a meadow that fades into the page. */
export function Country({ width, height, horizon, sky, size, ground }: CountryProps) {
  const id = useId()
  const ridge = (y: number, length: number) => (x: number) =>
    y + size * (16 * Math.cos(x / length / size) - 8 * Math.sin(x / (0.43 * length) / size))
  const base = Math.max(ground(0), ground(width / 2)) + 14 * size
  return (
    <>
      <Fade id={`${id}sky`} from={0} to={horizon} colors={['var(--stage)', sky]} />
      <Fade
        id={`${id}grass`}
        from={Math.min(ground(0), ground(width / 2))}
        to={height}
        colors={[36, 25, 15, 0].map((share) => tint('green', share))}
      />
      <rect width={width} height={base} fill={`url(#${id}sky)`} />
      <path d={land(width, ridge(horizon, 130), base)} style={{ fill: tint('violet', 15) }} />
      <path d={land(width, ridge(horizon + 46 * size, 190), base)} style={{ fill: tint('green', 12) }} />
      <path d={land(width, ground, height)} fill={`url(#${id}grass)`} />
    </>
  )
}

export function Tree({ x, y, size }: Point & { size: number }) {
  return (
    <g transform={`translate(${x} ${y}) scale(${size})`}>
      <path d="M-2.5 0v-14h5v14z" style={{ fill: tint('green', 70) }} />
      <path d="M0 -66 14 -42H8L20 -24H12L24 -10H-24L-12 -24H-20L-8 -42H-14z" style={{ fill: tint('green', 48) }} />
    </g>
  )
}

export function Cloud({ x, y, size }: Point & { size: number }) {
  return (
    <path
      transform={`translate(${x} ${y}) scale(${size})`}
      d="M-44 0a14 14 0 0 1 2 -28a24 24 0 0 1 45 -8a17 17 0 0 1 27 11a12.5 12.5 0 0 1 4 25z"
      style={{ fill: 'var(--panel)' }}
    />
  )
}

/** A traitor's mask, 30 units wide at size 1. */
export function Mask({ x, y, size = 1 }: Point & { size?: number }) {
  return (
    <g className="generals-mask" transform={`translate(${x} ${y}) scale(${size})`}>
      <path d="M-15 -5Q0 -9 15 -5Q15 6 6 6Q1 6 0 2Q-1 6 -6 6Q-15 6 -15 -5Z" />
      <path className="eyes" d="M-7.5 -1l3 1M7.5 -1l-3 1" />
    </g>
  )
}

/** An arrow along a route. It takes its stroke width from its parent. */
export function Arrow({ route, color }: { route: Route; color: string }) {
  const [tip, before] = [route(1), route(0.985)]
  const angle = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI
  return (
    <g className="generals-line" style={{ stroke: color }}>
      <path d={pathOf(route, 0, 1, 140)} />
      <path d="M-9 -7 0 0 -9 7" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
    </g>
  )
}
