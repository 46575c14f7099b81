import { range } from 'd3'
import { useId } from 'react'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { Frame } from './frame.ts'

/** The backdrop: a terrace above the sea on Paxos, the island of Lamport's paper. */
export const Island = memoByValue(function Island({ frame, hasTemple }: { frame: Frame; hasTemple: boolean }) {
  const { width, height, footY, size, side, isNarrow } = frame
  const id = useId()
  const shore = footY - size * 0.14
  const horizon = footY - size * 0.44
  const scale = Math.min(1, side / 240, horizon / 130)
  return (
    <g className="paxos-island" aria-hidden="true">
      <linearGradient id={`${id}sky`} x2={0} y2={1}>
        <stop className="paxos-sky" stopOpacity={0} />
        <stop className="paxos-sky" offset={1} />
      </linearGradient>
      <linearGradient id={`${id}floor`} x2={0} y2={1}>
        <stop className="paxos-floor" offset={0.55} />
        <stop className="paxos-floor" offset={1} stopOpacity={0} />
      </linearGradient>
      <rect width={width} height={horizon} fill={`url(#${id}sky)`} />
      {!isNarrow && (
        <>
          <Headland y={horizon} scale={scale} hasTemple={hasTemple} />
          <path
            className="paxos-far"
            transform={`translate(${width} ${horizon}) scale(${scale})`}
            d="M0 0V-44C-50 -62 -90 -40 -130 -26S-230 -14 -300 0z"
          />
        </>
      )}
      <rect className="paxos-sea" y={horizon} width={width} height={shore - horizon} />
      {range(Math.floor(width / 110)).map((i) => (
        <path
          key={i}
          className="paxos-wave"
          d={`M${30 + i * 110 + ((i * 37) % 40)} ${horizon + (shore - horizon) * (0.28 + ((i * 2) % 3) * 0.22)}q7 -5 14 0t14 0`}
        />
      ))}
      <rect y={shore} width={width} height={height - shore} fill={`url(#${id}floor)`} />
      <path className="paxos-shore" d={`M0 ${shore}H${width}`} />
    </g>
  )
})

function Headland({ y, scale, hasTemple }: { y: number; scale: number; hasTemple: boolean }) {
  return (
    <g transform={`translate(0 ${y}) scale(${scale})`}>
      <path className="paxos-far" d="M0 0V-38H120C170 -38 190 -22 230 -12S290 -2 320 0z" />
      {hasTemple && (
        <g className="paxos-temple" transform="translate(66 -37) scale(0.7)">
          <path d="M-46 0v-6h92v6zM-42 -44v-6l42 -18 42 18v6z" />
          {range(5).map((i) => (
            <rect key={i} x={-37 + i * 16.5} y={-44} width={8} height={38} />
          ))}
        </g>
      )}
      <path className="paxos-cypress" d="M16 -35c-10 -12 -5 -34 2 -50c7 16 12 38 2 50z" />
    </g>
  )
}
