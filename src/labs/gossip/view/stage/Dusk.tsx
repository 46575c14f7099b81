import { range } from 'd3'
import { memo, useId } from 'react'
import { type Box, land } from '../../../../ui/index.ts'

/** From back to front: each slope's top as a share of the land's height, and its colour. */
const SLOPES = [
  [0.02, '#4a4180'],
  [0.22, '#37346c'],
  [0.48, '#282858'],
  [0.8, '#1c1e46'],
] as const

/** A hillside after sunset. It is dark in both themes, so that the servers can light up. */
export const Dusk = memo(function Dusk({ width, height, horizon }: Record<'width' | 'height' | 'horizon', number>) {
  const id = useId()
  const depth = height - horizon
  const peaks = (rise: number, length: number, shift: number) => (x: number) =>
    horizon + 14 - horizon * rise * (0.6 + 0.3 * Math.sin(x / length + shift) + 0.12 * Math.sin((2.7 * x) / length))
  const slope = (top: number) => (x: number) =>
    horizon + depth * (top + 0.06 * ((2 * x) / width - 1) ** 2 + 0.012 * Math.sin(x / 130 + 20 * top))
  const firs = range(8, width, 13)
    .filter((x) => Math.sin(x / 83) + Math.sin(x / 29) > 0.7)
    .map(
      (x) =>
        `M${x - 7} ${peaks(0.2, 170, 3.4)(x) + 3}l7 ${-horizon * (0.14 + 0.04 * Math.sin(x))}L${x + 7} ${peaks(0.2, 170, 3.4)(x) + 3}z`,
    )
  return (
    <g aria-hidden="true" pointerEvents="none">
      <linearGradient id={id} x2={0} y2={1}>
        <stop stopColor="#2b2d68" />
        <stop offset={0.46} stopColor="#5f4b94" />
        <stop offset={0.72} stopColor="#d4849c" />
        <stop offset={0.92} stopColor="#ffbf94" />
      </linearGradient>
      <rect width={width} height={horizon + 16} fill={`url(#${id})`} />
      <path d={land(width, peaks(0.42, 120, 1), horizon + 16)} fill="#8d659f" />
      <path d={firs.join('')} fill="#655091" />
      <path d={land(width, peaks(0.2, 170, 3.4), horizon + depth * 0.2)} fill="#655091" />
      {SLOPES.map(([top, fill], i) => (
        <path key={fill} d={land(width, slope(top), horizon + depth * ((SLOPES[i + 1]?.[0] ?? 1) + 0.1))} fill={fill} />
      ))}
    </g>
  )
})

/** The light around a server that has heard. */
export const Light = ({ id, colour }: { id: string; colour: string }) => (
  <radialGradient id={id} style={{ color: `var(${colour})` }}>
    <stop offset={0.2} stopColor="currentColor" stopOpacity={0.5} />
    <stop offset={0.55} stopColor="currentColor" stopOpacity={0.14} />
    <stop offset={1} stopColor="currentColor" stopOpacity={0} />
  </radialGradient>
)

/** A patch of moonlight on the ground, without an edge: nothing joins the servers round it. */
export function Clearing({ x, y, width, height }: Box) {
  const id = useId()
  return (
    <g aria-hidden="true" pointerEvents="none">
      <radialGradient id={id}>
        <stop offset={0.4} stopColor="#a9a2ff" stopOpacity={0.11} />
        <stop offset={1} stopColor="#a9a2ff" stopOpacity={0} />
      </radialGradient>
      <rect {...{ x, y, width, height }} fill={`url(#${id})`} />
    </g>
  )
}
