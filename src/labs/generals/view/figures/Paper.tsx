import type { ReactNode } from 'react'
import type { Size } from '../../../../ui/index.ts'
import { onPaper } from './paint.ts'

/** A sheet with a folded corner around the origin, tinted with a colour. */
export function Paper({ width, height, color, share }: Size & { color: string; share: number }) {
  const left = -width / 2
  const top = -height / 2
  const fold = Math.min(13, height * 0.28, width * 0.2)
  const sheet = `M${left} ${top}h${width - fold}l${fold} ${fold}V${-top}H${left}z`
  return (
    <>
      <path d={sheet} transform="translate(1.5 3)" opacity={0.18} />
      <path d={sheet} style={{ fill: onPaper(color, share) }} />
      <path d={`M${-left - fold} ${top}v${fold}h${fold}z`} opacity={0.2} />
    </>
  )
}

/** A blob of wax around the origin. Its children are stamped into it, in units in which its radius is 16. */
export const Seal = ({ r, color, children }: { r: number; color: string; children?: ReactNode }) => (
  <g transform={`scale(${r / 16})`}>
    <circle r={14} fill={color} stroke={color} strokeWidth={6} strokeDasharray="0 7.33" strokeLinecap="round" />
    <circle r={12} opacity={0.12} />
    {children}
  </g>
)
