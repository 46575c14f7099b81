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

/** A blob of wax around the origin. */
export function Seal({ r, color }: { r: number; color: string }) {
  return (
    <g transform={`scale(${r / 16})`}>
      <circle
        r={14}
        strokeWidth={6}
        strokeDasharray="0 7.33"
        strokeLinecap="round"
        style={{ fill: color, stroke: color }}
      />
      <circle r={12} opacity={0.12} />
    </g>
  )
}
