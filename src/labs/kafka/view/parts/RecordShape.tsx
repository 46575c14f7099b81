import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { fitText } from './fit-text.ts'
import { Tick } from './icons.tsx'

export interface RecordLook {
  word: string
  hue: number | null
  /** `open` is not committed, `faded` is on a broker that is down, and `marker` ends a transaction. */
  state: 'solid' | 'open' | 'faded' | 'lost' | 'aborted' | 'marker'
  /** Shows a tick. */
  isAcknowledged?: boolean
  /** Shows a hatched edge: a power failure would lose it. */
  isInMemory?: boolean
}

/** A record in a log, around the origin. */
export function RecordShape({ width, height, ...look }: RecordLook & { width: number; height: number }) {
  const { word, hue, state } = look
  const largest =
    state === 'marker' ? Math.min(24, Math.max(17, width / 6)) : Math.min(width > 130 ? 28 : 24, height * 0.52)
  const { lines, size } = fitText(word, width - (width > 60 ? 12 : 4), Math.max(14, largest), height >= 34 ? 2 : 1)
  const rx = state === 'marker' ? height / 2 : Math.min(12, height / 4)
  const corner = { x: width / 2 - 3, y: 3 - height / 2 }
  const r = height > 50 ? 13 : 9
  return (
    <g className="kafka-record" data-state={state} style={{ color: hueColor(hue), '--soft': hueSoft(hue) } as object}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={rx} />
      {lines.map((line, i) => (
        <text key={line} y={size * (0.35 + 1.15 * (i - (lines.length - 1) / 2))} style={{ fontSize: size }}>
          {line}
        </text>
      ))}
      {look.isInMemory && <path className="kafka-in-memory" d={`M${8 - width / 2} ${height / 2 - 4}h${width - 16}`} />}
      {state === 'lost' && <StatusBadge status="down" {...corner} r={r} />}
      {state !== 'lost' && look.isAcknowledged && (
        <g className="kafka-receipt">
          <circle cx={corner.x} cy={corner.y} r={r} />
          <Tick {...corner} size={r / 13} />
        </g>
      )}
    </g>
  )
}
