import type { Status } from '../../../../kernel/types.ts'
import type { Mood } from '../../../../ui/stage/figures/Person.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'

const MOUTHS: Record<Mood, string> = {
  calm: 'M-9,-176h18',
  happy: 'M-15,-180q15,17 30,0',
  worried: 'M-11,-170q11,-11 22,0M-33,-212l15,-6M33,-212l-15,-6',
}

/** A server with a face, 160 wide and 260 high, standing on the origin. */
export function Tower({ mood, status }: { mood: Mood; status: Status }) {
  return (
    <g className="workbench-machine" data-is={status}>
      <path d="M-58,-10v9h26v-9M58,-10v9h-26v-9" />
      <rect className="workbench-case" x={-80} y={-260} width={160} height={250} rx={20} />
      <rect x={-62} y={-242} width={124} height={92} rx={12} />
      <g fill="none">
        {status === 'down' ? (
          <path d="M-30,-209l14,14m0,-14l-14,14M30,-209l-14,14m0,-14l14,14M-9,-174h18" />
        ) : (
          <>
            <path d="M-22,-200h0m44,0h0" strokeWidth={11} />
            <path d={MOUTHS[mood]} />
          </>
        )}
      </g>
      {[-132, -96, -60].map((y) => (
        <g key={y} strokeWidth={2.5}>
          <rect x={-62} y={y} width={124} height={26} rx={7} />
          <path d={`M-48,${y + 13}h52`} opacity={0.4} />
          <circle className="workbench-light" cx={44} cy={y + 13} r={5} />
        </g>
      ))}
      <StatusBadge status={status} x={74} y={-254} r={18} />
    </g>
  )
}

interface UnitProps {
  /** It fits a circle of about this radius around the origin. */
  r: number
  name: string
  sub?: string | undefined
  color: string
  filled?: boolean
  status: Status
}

/** A server of a cluster, with its name and one line of its state. */
export function Unit({ r, name, sub, color, filled = false, status }: UnitProps) {
  const [w, h] = [r * 0.96, r * 0.8]
  const hasSub = r >= 32
  const size = hasSub ? 20 : r < 24 ? 14 : 18
  const line = hasSub ? h * 0.08 : h
  return (
    <g
      className="workbench-machine"
      data-is={status}
      data-filled={(filled && status !== 'down') || undefined}
      style={{ color }}
    >
      <rect className="workbench-case" x={-w} y={-h} width={2 * w} height={2 * h} rx={r * 0.24} strokeWidth={2.5} />
      {hasSub && (
        <>
          <rect x={5 - w} y={line} width={2 * w - 10} height={h - line - 5} rx={r * 0.15} stroke="none" />
          <circle className="workbench-light" cx={w - 14} cy={(line - h) / 2} r={4.5} />
          <text className="workbench-sub mid" y={(line + h) / 2 + 2.5}>
            {sub}
          </text>
        </>
      )}
      <text className="name mid" x={hasSub ? -4 : 0} y={(line - h) / 2 + size * 0.36} style={{ fontSize: size }}>
        {name}
      </text>
      <StatusBadge status={status} x={w - 2} y={2 - h} r={Math.max(8, Math.min(13, r * 0.3))} />
    </g>
  )
}
