import type { Status } from '../../../../kernel/types.ts'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'

/** A general, around the origin. A traitor wears a mask. */
export function Portrait({ r, isTraitor, status = 'up' }: { r: number; isTraitor: boolean; status?: Status }) {
  return (
    <>
      <g
        className="figure"
        transform={`scale(${r / 48})`}
        style={{ color: isTraitor ? 'var(--ink)' : 'var(--dim)' }}
        opacity={status === 'down' ? 0.4 : 1}
      >
        <circle className="pale" r={48} />
        <path d="M-32 36Q-28 25 -10 24h20Q28 25 32 36A48 48 0 0 1 -32 36z" />
        <rect className="pale" x={-16} y={-14} width={32} height={41} rx={16} />
        <path d="M-18 -8Q-20 -26 0 -36Q20 -26 18 -8zM0 15q-5 -4 -12 3q8 2 12 -1q4 3 12 1q-7 -7 -12 -3z" />
        <path className="line" strokeWidth={4} d={isTraitor ? 'M-20 -8h40' : 'M-20 -8h40M0 -8V7'} />
        {isTraitor && (
          <path d="M0 -35Q10 -46 24 -33Q28 -27 27 -20Q18 -36 2 -32zM-17 -3H17V7Q8 12 0 6Q-8 12 -17 7zM16 1l11 -3 -2 6 3 6z" />
        )}
        <g style={isTraitor ? { fill: 'var(--panel)' } : undefined}>
          <circle cx={-7} cy={3} r={2.2} />
          <circle cx={7} cy={3} r={2.2} />
        </g>
      </g>
      <StatusBadge status={status} x={-r * 0.74} y={-r * 0.74} r={Math.min(12, r / 2)} />
    </>
  )
}

/** The mask alone, for a server that lies. */
export function Mask({ x, y }: { x: number; y: number }) {
  return (
    <g className="generals-mask" transform={`translate(${x} ${y})`}>
      <path d="M-15 -6Q0 -11 15 -6Q15 7 6 7Q1 7 0 2Q-1 7 -6 7Q-15 7 -15 -6Z" />
      <path className="eyes" d="M-9 -1h4M5 -1h4" />
    </g>
  )
}
