import { memo } from 'react'
import { Stroke } from '../../../../ui/index.ts'

/** All buildings stand on the origin, and take their tones from this colour. */
export interface BuildingProps {
  color: string
}

const COPING = 'M-112-378q38-4 38-52v-16q26-4 30-36a45 42 0 0 1 88 0q4 32 30 36v16q0 48 38 52'
const GABLE = 'M-108 0V-378q34-4 34-52v-16q26-4 30-36a45 42 0 0 1 88 0q4 32 30 36v16q0 48 34 52V0z'

/** A tall house with a bell gable. */
export const TownHouse = memo(function TownHouse({ color }: BuildingProps) {
  return (
    <g className="clocks-building" style={{ color }}>
      <ellipse fill="var(--scene-shade)" rx={132} ry={8} />

      <path fill="var(--wall)" d={GABLE} />
      <path fill="var(--scene-shade)" d="M88 0V-388q8 8 20 10V0zM-108-22H88V0H-108z" />
      <Stroke d={COPING} color="var(--roof)" width={12} />
      <circle fill="var(--trim)" cy={-492} r={13} />
      <circle fill="var(--glass)" cy={-492} r={8.5} />

      <Window x={-42} y={-208} />
      <Window x={42} y={-208} />
      <rect fill="var(--trim)" x={-114} y={-126} width={228} height={8} rx={3} />
      <Door x={-42} scale={1} />
      <Window x={44} y={-98} />
    </g>
  )
})

/** A stone tower with a dome, a dish for GPS, and an archway. */
export const Tower = memo(function Tower({ color }: BuildingProps) {
  return (
    <g className="clocks-building" style={{ color }}>
      <ellipse fill="var(--scene-shade)" rx={132} ry={8} />
      <g transform="translate(76 -512) rotate(35)">
        <Stroke d="M0 42V-18" color="#8c98a8" width={4} />
        <path d="M-24-8a24 17 0 0 0 48 0z" fill="#b7c1cd" />
        <circle cy={-20} r={4.5} fill="#e9bd5d" />
      </g>
      <path fill="var(--roof)" d="M-68-474a68 54 0 0 1 136 0z" />
      <path fill="var(--scene-light)" d="M-48-474q4-46 48-54q-24 14-26 54z" />
      <path fill="var(--wall)" d="M-98-474H98V-226l10 14V0H-108V-212l10-14z" />
      <path fill="var(--scene-shade)" d="M80-474H98V-226l10 14V0H88V-212l-8-14zM-108-22H88V0H-108z" />
      <rect fill="var(--trim)" x={-108} y={-482} width={216} height={11} rx={4} />
      <rect fill="var(--trim)" x={-114} y={-216} width={228} height={8} rx={3} />
      <path fill="var(--trim)" d="M-90 0V-112a90 82 0 0 1 180 0V0z" />
      <path fill="var(--glass)" d="M-81 0V-112a81 73 0 0 1 162 0V0z" />
    </g>
  )
})

export const Cottage = memo(function Cottage({ color }: BuildingProps) {
  return (
    <g className="clocks-building" style={{ color }}>
      <ellipse fill="var(--scene-shade)" rx={98} ry={7} />
      <path fill="var(--roof)" d="M40-180v-34h-4v-9h29v9h-4v56z" />
      <path fill="var(--wall)" d="M-76 0V-146L0-216l76 70V0z" />
      <path fill="var(--scene-shade)" d="M62 0V-140L0-197l-76 69v-18L0-216l76 70V0zM-76-12H62V0H-76z" />
      <Stroke d="M-85-139L0-217l85 78" color="var(--roof)" width={15} />
      <rect fill="var(--trim)" x={-79} y={-72} width={158} height={6} rx={2} />
      <Door x={-32} scale={0.54} />
      <g transform="translate(30 -54) scale(0.56)">
        <Window x={0} y={0} />
      </g>
    </g>
  )
})

const Door = ({ x, scale }: { x: number; scale: number }) => (
  <g transform={`translate(${x} 0) scale(${scale})`}>
    <path fill="var(--trim)" d="M-35 0V-74a35 34 0 0 1 70 0V0z" />
    <path fill="var(--roof)" d="M-28 0V-74a28 27 0 0 1 56 0V0z" />
    <path fill="var(--glass)" d="M-18-74a18 17 0 0 1 36 0z" />
    <path fill="var(--scene-shade)" d="M-18-62h15v46h-15zM3-62h15v46H3z" />
    <circle cx={21} cy={-42} r={3.5} fill="#e9bd5d" />
    <rect fill="var(--trim)" x={-41} y={-6} width={82} height={7} rx={2} />
  </g>
)

/** With a box of flowers. The point is the middle of its top edge. */
const Window = ({ x, y }: { x: number; y: number }) => (
  <g transform={`translate(${x} ${y})`}>
    <rect fill="var(--trim)" x={-29} width={58} height={58} rx={5} />
    <path fill="var(--glass)" d="M-24 5h22v21h-22zM2 5h22v21H2zM-24 30h22v22h-22zM2 30h22v22H2z" />
    <Stroke d="M-24 53h0m16-2h0m16 0h0m16 2h0" color="var(--scene-leaf-shade)" width={17} />
    <Stroke d="M-21 48h0m14 3h0m14-5h0m15 4h0" color="#f08f86" width={7} />
    <rect fill="var(--scene-wood)" x={-34} y={55} width={68} height={12} rx={3} />
  </g>
)

export const Postbox = memo(function Postbox({ x, y, color }: BuildingProps & { x: number; y: number }) {
  return (
    <g className="clocks-building" transform={`translate(${x} ${y})`} style={{ color }} aria-hidden="true">
      <ellipse fill="var(--scene-shade)" rx={30} ry={5} />
      <path fill="var(--roof)" d="M-25 0v-10h4v-64h-5v-7a26 17 0 0 1 52 0v7h-5v64h4V0z" />
      <path fill="var(--scene-shade)" d="M10-74h11v64H10zM-21-74h42v4h-42z" />
      <rect x={-13} y={-63} width={26} height={6} rx={3} fill="#1d2536" />
      <rect fill="var(--trim)" x={-10} y={-46} width={20} height={14} rx={2} />
    </g>
  )
})
