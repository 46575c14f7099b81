import { hueColor } from '../../../../ui/hue.ts'
import type { Value } from '../../protocol/config.ts'
import { Mask } from '../Scenery.tsx'

export const hueOfOrder = (value: string | null): number | null =>
  value === 'attack' ? 2 : value === 'retreat' ? 1 : null

/** A general who stands on the origin. One who attacks raises a sword, and one who retreats a white flag. */
export function Figure({ size, isTraitor, does }: { size: number; isTraitor: boolean; does: Value | null }) {
  const isAttack = does === 'attack'
  return (
    <g
      className="figure"
      transform={`scale(${size / 150})`}
      style={{ color: isTraitor ? 'var(--ink)' : hueColor(hueOfOrder(does)) }}
    >
      <path
        d="M-18 -78Q-38 -50 -42 -14Q0 -6 42 -14Q38 -50 18 -78z"
        style={{ fill: 'color-mix(in srgb, currentColor 55%, var(--stage))' }}
      />
      <path className="line" strokeWidth={11} d="M-10 -28V-6h-6M10 -28V-6h6" />
      <path d="M-25 -25l4 -45q2 -9 12 -10h18q10 1 12 10l4 45z" />
      <path className="pale" d="M-23.5 -48h47v8h-47zM-6 -50h12v12h-12z" />
      <path
        className="line"
        strokeWidth={9}
        d={`M-20 -70l-12 16 6 10${does !== null ? 'M20 -70l18 -2 7 -14' : 'M20 -70l12 16 -6 10'}`}
      />
      {isAttack && (
        <g transform="translate(46 -90) rotate(18)">
          <path className="pale" d="M-4.5 -4v-42l4.5 -10 4.5 10v42z" />
          <path className="line" strokeWidth={5} d="M-11 -4h22M0 -4v14" />
        </g>
      )}
      {does === 'retreat' && (
        <g transform="translate(45 -88)">
          <path className="pale" d="M0 -58q9 -5 17 0t17 0v24q-9 5 -17 0t-17 0z" />
          <path className="line" strokeWidth={3.5} d="M0 -60V12" />
        </g>
      )}
      <circle className="skin" cx={-26} cy={-44} r={5.5} />
      <circle className="skin" cx={does === null ? 26 : 45} cy={does === null ? -44 : -86} r={5.5} />
      <Head isTraitor={isTraitor} />
    </g>
  )
}

function Head({ isTraitor }: { isTraitor: boolean }) {
  return (
    <g transform="translate(0 -106) scale(1.2)">
      <rect className="skin" x={-17} y={-14} width={34} height={39} rx={16} />
      <path d="M-18 -8Q-20 -26 0 -36Q20 -26 18 -8z" />
      <path className="line" strokeWidth={4} d="M-20 -8h40" />
      {isTraitor && <path d="M0 -35Q10 -46 24 -33Q28 -27 27 -20Q18 -36 2 -32z" />}
      <g className="face">
        <path d="M0 13q-5 -4 -12 3q8 2 12 -1q4 3 12 1q-7 -7 -12 -3z" />
        <circle cx={-7} cy={3} r={2.2} />
        <circle cx={7} cy={3} r={2.2} />
      </g>
      {isTraitor && <Mask x={0} y={3} size={1.15} />}
    </g>
  )
}
