import { memo } from 'react'
import { type Box, type Size, Stroke } from '../../../../ui/index.ts'
import type { ClusterLayout, PairLayout } from './cluster-layout.ts'

/* The room behind the servers. The wall and the bench continue under the editor, as `workbench.css` draws them. */

const STEEL = 'var(--workbench-steel)'
const GRIP = 'var(--workbench-grip)'
const BOARD = 16

interface WorkshopProps extends Size {
  layout: ClusterLayout
  /** A cable shows that the server runs the editor's program. */
  isPlugged: boolean
}

export const Workshop = memo(function Workshop({ layout, width, height, isPlugged }: WorkshopProps) {
  const { ground, pair, isRow, inside } = layout
  // The client stands on the floor, beyond the bench's end.
  const end = pair && !isRow ? pair.client - 112 * pair.unit : layout.columns ? 0 : width
  return (
    <g aria-hidden="true">
      {pair && ground > 380 && !pair.isOnWall && (
        <>
          <Lamp x={pair.server} ground={ground} unit={pair.unit} />
          <g transform={`translate(${pair.client - 14 * pair.unit} 36) scale(${pair.unit * 0.82})`}>
            <Tools />
          </g>
        </>
      )}
      {pair?.isOnWall && <Cutaway box={inside} pair={pair} />}
      {pair && !isRow && isPlugged && <Stroke d={cableTo(pair)} color="#566686" width={5} />}
      {end < width && (
        <>
          <rect y={ground} width={width} height={height - ground} fill="var(--scene-wall-cool)" />
          <rect y={height - (layout.columns ? 56 : 42)} width={width} height={56} fill="var(--scene-floor)" />
        </>
      )}
      <rect y={ground} width={end} height={height - ground} fill="var(--workbench-front)" />
      {!isRow && <rect y={ground} width={end} height={BOARD + 6} fill="var(--scene-shade)" />}
      <rect x={-8} y={ground} width={end + 22} height={isRow ? 3 : BOARD} rx={6} fill="var(--scene-wood)" />
    </g>
  )
})

const cableTo = ({ server, ground, unit }: PairLayout): string =>
  `M0,${ground - 110 * unit}C${server * 0.3},${ground - 110 * unit} ${-server * 0.1},${ground + 20} ${server},${ground - 30 * unit}`

/** A frame around the memory and the disk, which points at the server that has them. */
function Cutaway({ box: { x, y, width, height }, pair: { server, ground, unit } }: { box: Box; pair: PairLayout }) {
  return (
    <g fill="color-mix(in srgb, var(--blue) 24%, var(--scene-wall-cool))">
      <rect x={x - 12} y={y - 12} width={width + 24} height={height + 24} rx={24} />
      <path d={`M${server - 34 * unit},${y + height}h${68 * unit}L${server},${ground - 238 * unit}z`} />
    </g>
  )
}

function Lamp({ x, ground, unit }: { x: number; ground: number; unit: number }) {
  return (
    <g transform={`translate(${x} 0) scale(${unit})`}>
      <path d={`M-44,84h88L136,${ground / unit}h-272z`} fill="var(--workbench-beam)" />
      <path d="M0,0v44" stroke="#39425a" strokeWidth={3} />
      <circle cy={84} r={15} fill="#ffe08a" />
      <path d="M-48,84a48,42 0 0 1 96,0z" fill="#e08a4c" />
      <path d="M48,84a48,42 0 0 0 -48,-42q26,14 26,42zM-9,32h18v12h-18z" fill="#c9733a" />
    </g>
  )
}

/** A saw, a hammer, a spanner and a screwdriver, on their rail. */
const Tools = () => (
  <>
    <rect x={-132} y={-10} width={238} height={12} rx={5} fill="var(--workbench-front)" />
    <g transform="translate(-96 0)">
      <path d="M-14,26h30v8l-4,3 3,5 -5,3 3,5 -5,3 3,5 -5,3 3,5 -5,3 3,5 -5,3 3,5 -5,3 2,6h-15z" fill={STEEL} />
      <path d="M-17,32v-24q0,-8 8,-8h19q9,0 9,9v23zM-8,9v13h18v-13z" fill={GRIP} fillRule="evenodd" />
    </g>
    <g transform="translate(-30 0)">
      <rect x={-6} y={10} width={12} height={84} rx={5} fill={GRIP} />
      <path d="M-24,0h28q18,2 24,22q-12,-9 -22,-6v4h-30z" fill={STEEL} />
    </g>
    <path
      transform="translate(30 0)"
      d="M-6,0v15h12v-15a17,17 0 0 1 0,32v42a11,11 0 1 1 -12,0v-42a17,17 0 0 1 0,-32zM0,78a5,5 0 1 0 .1,0z"
      fill={STEEL}
      fillRule="evenodd"
    />
    <g transform="translate(78 0)">
      <path d="M-2.5,36h5v38l2,6 -2,10h-5l-2,-10 2,-6z" fill={STEEL} />
      <rect x={-9} width={18} height={40} rx={8} fill={GRIP} />
    </g>
  </>
)
