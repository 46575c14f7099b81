import { memo } from 'react'
import { Cloud, land, Outdoors, Stroke, useScene } from '../../../../ui/index.ts'
import type { Sheet } from './pair-sheet.ts'
import { Words } from '../figures/Labels.tsx'

const RIPPLES = [
  [0.27, -20],
  [0.45, -18],
  [0.72, 12],
  [0.75, -20],
  [0.93, -16],
] as const

interface BanksProps {
  sheet: Sheet
  size: number
  /** A note, a letter or a wall may lie on the river, and needs its place. */
  hasNote: boolean
}

/** A river that flows with time, and a path on each side of it for one friend's steps. */
export const Banks = memo(function Banks({ sheet, size, hasNote }: BanksProps) {
  const { width, height } = useScene().room
  const first = sheet.at(0, 0)
  const second = sheet.at(0, 1)
  if (sheet.across === 'x')
    return (
      <g aria-hidden="true">
        <Outdoors {...{ width, height }} horizon={52} hills={30} />
        <rect fill="var(--water)" x={width / 2 - 16} y={52} width={32} height={height} />
        {[first, second].map(({ x }) => (
          <rect key={x} fill="var(--path)" x={x - 23} y={88} width={46} height={height} rx={23} />
        ))}
      </g>
    )
  const horizon = first.y - 48
  const edge = (y: number, swing: number) => (x: number) => y + swing * Math.sin(x / 150 + y) + 2 * Math.sin(x / 53)
  const band = (top: number, bottom: number, swing: number) =>
    land(width, edge(top, swing), height) + land(width, edge(bottom, swing), height)
  const river = first.y + 122
  const end = sheet.frame.x - 20 + size * 9
  const current = `M${end - 126} ${river - 2}q14-7 28 0t28 0t28 0h14m-10-8l10 8l-10 8`
  const ripples = RIPPLES.map(([share, dy]) => `M${share * width} ${river + dy}q9 5 18 0q9 5 18 0`).join('')
  return (
    <g aria-hidden="true">
      <Outdoors {...{ width, height, horizon }} hills={66} />
      <Cloud x={width * 0.49} y={horizon - 92} size={0.7} />
      <path fill="var(--scene-hill)" fillRule="evenodd" d={band(river - 50, river, 5)} />
      <path fill="var(--water)" fillRule="evenodd" d={band(river - 44, river + 36, 4)} />
      <Stroke d={ripples} color="var(--scene-light)" width={3} />
      {!hasNote && (
        <g className="clocks-current">
          <Words text="time flows this way" x={end - 138} y={river - 2} anchor="end" isDim />
          <Stroke d={current} width={2.5} />
        </g>
      )}
      {[first, second].map(({ y }) => (
        <path key={y} fill="var(--path)" fillRule="evenodd" d={band(y - 38, y + 60, 3)} />
      ))}
    </g>
  )
})
