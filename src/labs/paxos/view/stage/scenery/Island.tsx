import { useId } from 'react'
import { Cloud, memoByValue, Stroke } from '../../../../../ui/index.ts'
import type { Mode } from '../../../protocol/config.ts'
import type { Frame } from '../frame.ts'
import { Olive } from './Plants.tsx'
import { Courtyard, Terrace } from './Terrace.tsx'

/** The backdrop: a terrace above the sea on Paxos, the island of Lamport's paper. */
export const Island = memoByValue(function Island({ frame, mode }: { frame: Frame; mode: Mode }) {
  const { width, height, footY, size, cloudX } = frame
  const id = useId()
  const horizon = mode === 'keys' ? footY + size * 0.2 : footY - size * 0.56
  const scale = Math.min(1.2, height / 630, width / 1100)
  return (
    <g aria-hidden="true" pointerEvents="none">
      <linearGradient id={`${id}sky`} x2={0} y2={1}>
        <stop stopColor="var(--scene-sky)" />
        <stop offset={1} stopColor="var(--scene-sky-low)" />
      </linearGradient>
      <linearGradient id={`${id}sea`} x2={0} y2={1}>
        <stop stopColor="var(--sea)" />
        <stop offset={1} stopColor="var(--sea-deep)" />
      </linearGradient>
      <rect width={width} height={horizon + 1} fill={`url(#${id}sky)`} />
      <rect y={horizon} width={width} height={height - horizon} fill={`url(#${id}sea)`} />
      <Stroke d={waves(width, horizon, height)} color="var(--foam)" width={2.5} opacity={0.7} />
      {cloudX !== null && mode !== 'keys' && (
        <Cloud x={cloudX} y={Math.max(horizon * 0.3, 62 * scale)} size={scale * 0.8} />
      )}
      <g transform={`translate(0 ${horizon + 1}) scale(${scale})`}>
        <path d="M0 0V-52q30 -8 56 -8h30q50 0 90 26t114 34z" fill="var(--scene-hill-far)" />
        <path d="M0 0V-30q60 -12 110 6t90 24z" fill="var(--scene-hill)" />
      </g>
      <g transform={`translate(${width} ${horizon + 1}) scale(${scale})`}>
        <path d="M0 0V-44q-60 -22 -120 8t-150 36z" fill="var(--scene-hill-far)" />
      </g>
      {mode === 'keys' ? <Courtyard frame={frame} /> : <Terrace frame={frame} />}
      {mode === 'value' && frame.columns <= 3 && frame.inset > 40 && !Object.values(frame.wings).includes('right') && (
        <Olive x={frame.inset + 48} y={footY - 8} size={size / 96} />
      )}
    </g>
  )
})

function waves(width: number, top: number, bottom: number): string {
  let d = ''
  for (let row = 0, y = top + 18; y < bottom; row++, y += 30 + row * 4)
    for (let x = 14 + ((row * 47) % 96); x < width; x += 168) d += `M${x} ${y}q6 4 12 0q6 4 12 0`
  return d
}
