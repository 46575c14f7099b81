import type { Status } from '../../../../kernel/types.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { Size } from '../../../../ui/use-size.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Card, Crown, StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { fitText } from './fit-text.ts'
import { Machine } from './icons.tsx'

export interface RowCardProps extends Size {
  name: string
  /** The name on a narrow card. */
  short: string
  role: string
  tone: 'plain' | 'leads' | 'warn' | 'bad'
  status: Status
  hue: number | null
  /** The room before the first slot. */
  head: number
}

/** The card of a log, around the origin. */
export function RowCard({ width, height, tone, status, hue }: RowCardProps) {
  const box = { x: -width / 2, y: -height / 2, width, height, rx: Math.min(16, height / 4) }
  return (
    <g className="kafka-row" data-tone={tone} data-is={status} style={{ color: hueColor(hue) }}>
      {status !== 'down' && <Card {...box} />}
      <rect className="kafka-row-edge" {...box} />
    </g>
  )
}

/** The name and role on that card, in the same coordinates. */
export function RowName(props: RowCardProps) {
  const { width, height, name, short, role, tone, status, hue, head } = props
  const { narrow } = useScene().room
  const box = { x: -width / 2, y: -height / 2, width, height }
  const hasIcon = narrow ? head > 60 : head > 150 && height > 48
  const room = narrow ? width - 8 : head - (hasIcon ? 96 : 22)
  const title = fitText(room < 80 ? short : name, room, narrow ? 18 : height > 60 ? 22 : 17)
  const at = narrow ? { x: 0, y: box.y + head - 27 } : { x: box.x + (hasIcon ? 86 : 16), y: height > 60 ? -3 : -2 }
  const anchor = narrow ? ' mid' : ''
  return (
    <g className="kafka-row" data-tone={tone} data-is={status} style={{ color: hueColor(hue) }}>
      {hasIcon && <Icon {...props} narrow={narrow} />}
      {!hasIcon && <StatusBadge status={status} x={box.x + 4} y={box.y + 4} r={10} />}
      {!hasIcon && tone === 'leads' && <Crown x={box.x + 22} y={box.y + 5} size={0.62} color={hueColor(hue)} />}
      <text className={`name${anchor}`} {...at} style={{ fontSize: title.size }}>
        {title.lines[0]}
      </text>
      <text
        className={`kafka-role${anchor}`}
        x={at.x}
        y={at.y + (narrow || height <= 60 ? 18 : 24)}
        style={{ fontSize: hasIcon && !narrow ? 16 : 14 }}
      >
        {room < 80 ? (SHORT[role] ?? role.split(' ').at(-1)) : role}
      </text>
    </g>
  )
}

const SHORT: Readonly<Record<string, string>> = { 'out of sync': 'behind', 'no copy': 'none', 'may lead': 'eligible' }

function Icon({ width, height, tone, status, hue, narrow }: RowCardProps & { narrow: boolean }) {
  const leads = tone === 'leads'
  const size = narrow ? 0.45 : Math.min(1, height / 104)
  const [x, y] = narrow ? [0, 20 - height / 2] : [44 - width / 2, leads ? 11 * size : 0]
  if (narrow && leads) return <Crown y={y + 8} size={0.7} color={hueColor(hue)} />
  return (
    <>
      <Machine x={x} y={y} size={size} filled={leads} />
      {leads && <Crown x={x} y={y - 27 * size} size={0.85 * size} color={hueColor(hue)} />}
      <StatusBadge status={status} x={x + 20 * size} y={y - 20 * size} r={narrow ? 9 : 11} />
    </>
  )
}
