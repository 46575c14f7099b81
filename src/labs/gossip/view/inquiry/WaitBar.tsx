import type { Box } from '../../../../ui/index.ts'
import type { Waits } from './waits.ts'

/** The room that the bar takes below a sign's words. */
export const WAIT_BAR = 11

const THICKNESS = 6
const MARGIN = 9
const COLORS = { ping: 'var(--gossip-ping)', helpers: '#cdb4ff', suspicion: '#ffab7a' }

/** The way from a ping to the verdict, to scale, at the foot of a sign. It fills as time passes. A bright sign takes no colours. */
export function WaitBar({ waits: { parts, spent }, sign, isBright }: { waits: Waits; sign: Box; isBright: boolean }) {
  const length = sign.width - 2 * MARGIN
  return (
    <g transform={`translate(${sign.x + MARGIN} ${sign.y + sign.height - WAIT_BAR - 1})`}>
      {parts.map(({ id, from, to }) => {
        const upTo = (end: number) => ({ x: from * length, width: Math.max(0, (end - from) * length - 2) })
        return (
          <g key={id} data-wait={id} fill={isBright ? 'currentColor' : COLORS[id]}>
            <rect {...upTo(to)} height={THICKNESS} rx={2} opacity={0.3} />
            <rect {...upTo(Math.min(to, spent))} height={THICKNESS} rx={2} />
          </g>
        )
      })}
    </g>
  )
}
