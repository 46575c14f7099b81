import type { Status } from '../../../kernel/types.ts'
import { distance, type Point } from '../geometry.ts'
import { bent, type Route } from '../scene/plan.ts'
import { Crown, StatusBadge } from '../scene/shapes.tsx'

export type Face = 'calm' | 'happy' | 'worried' | 'calling'

interface MachineProps {
  /** The height of its body, which is centred on the origin. The crown or aerial adds `AERIAL` times as much. */
  size: number
  color: string
  /** Written on its front. */
  text: string
  fontSize?: number
  face: Face
  status: Status
  crowned?: boolean
  filled?: boolean
}

export const AERIAL = 0.24

const EYES = 'M-14,-24v3M14,-24v3'
const FACES: Record<Face | Exclude<Status, 'up'>, readonly [eyes: string, mouth: string]> = {
  calm: [EYES, 'M-6,-10q6,5 12,0'],
  happy: [EYES, 'M-9,-12q9,11 18,0'],
  worried: ['M-14,-22v2M14,-22v2', 'M-6,-7q6,-6 12,0M-21,-29l10,-4M21,-29l-10,-4'],
  calling: [EYES, 'M0,-14a5,5 0 1 0 .1,0'],
  down: ['', 'M-19,-28l10,10m0,-10l-10,10M9,-28l10,10m0,-10l-10,10M-6,-7h12'],
  paused: ['', 'M-20,-22q6,6 12,0M8,-22q6,6 12,0M-3,-8h6'],
  stalled: ['', 'M-20,-21h12M8,-21h12M-3,-8h6'],
}

/** A server with a face. */
export function Machine({ size, color: own, text, fontSize, face, status, crowned, filled }: MachineProps) {
  const scale = size / 100
  const color = status === 'down' ? 'var(--dim)' : own
  const tint = status === 'down' ? 'var(--grey-soft)' : `color-mix(in srgb, ${color} 16%, var(--panel))`
  const [eyes, mouth] = FACES[status === 'up' ? face : status]
  const font = fontSize ?? Math.max(14, Math.round(size * 0.22))
  return (
    <>
      <g
        transform={`scale(${scale})`}
        strokeWidth={Math.max(2.4, 1.6 / scale)}
        strokeLinecap="round"
        strokeLinejoin="round"
        style={{ stroke: color, fill: color }}
      >
        <path d="M-31,43v6h16v-6M31,43v6h-16v-6M-46,-27h-4v18h4M46,-27h4v18h-4" />
        {crowned ? <Crown y={-54} color={color} /> : <path d="M0,-50v-11a4,4 0 1 1 .1,0" />}
        <rect x={-46} y={-50} width={92} height={93} rx={17} style={{ fill: filled ? color : tint }} />
        <rect x={-36} y={-40} width={72} height={42} rx={11} style={{ fill: 'var(--panel)' }} />
        <path d={eyes} strokeWidth={7} />
        <path d={mouth} fill="none" />
        {text.length < 3 && size > 64 && (
          <path
            d="M-35,17h8m-8,6h8m-8,6h8M27,17h8m-8,6h8m-8,6h8"
            opacity={0.45}
            style={{ stroke: filled ? 'var(--panel)' : color }}
          />
        )}
      </g>
      <text
        className="name mid"
        y={size * 0.225 + font * 0.36}
        style={{ fontSize: font, fill: filled ? 'var(--on-strong)' : undefined }}
      >
        {text}
      </text>
      <StatusBadge status={status} x={size * 0.43} y={size * -0.47} r={Math.max(8, size * 0.12)} />
    </>
  )
}

/** A path that rises by `height` above the straight line, whichever way it runs. */
export const arcOver = (a: Point, b: Point, height: number): Route =>
  bent(a, b, (Math.sign(b.x - a.x) * height) / Math.max(1, distance(a, b)))
