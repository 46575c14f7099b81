import { m } from 'framer-motion'
import { memo } from 'react'
import { shorten } from '../../narration/words.ts'
import type { Ticket } from '../../view-model/view-types.ts'
import { colorOf, softOf } from '../colors.ts'
import type { LocksPlan } from './layout.ts'

/** A ticket with a notch on its left, which starts at `left`. */
function outline(left: number, width: number, height: number, round: number): string {
  const right = `h${width - 12 - round}q${round} 0 ${round} ${round}V${height - round}q0 ${round} ${-round} ${round}`
  return `M${left + 12} 0${right}H${left + 12}q-12 0 -12 -12V${height / 2 + 7}a7 7 0 0 0 0 -14V12q0 -12 12 -12z`
}

interface TicketProps {
  ticket: Ticket
  plan: LocksPlan
  isKnown: boolean
}

/** A znode on the rail, hanging from the origin. A narrow one shows only its number. */
export const TicketMark = memo(function TicketMark({ ticket, plan, isKnown }: TicketProps) {
  const { name, number, owner, deleted, path } = ticket
  const { width, height } = plan.ticket
  const isWide = width > 200
  const stub = isWide ? Math.min(80, width - 168) : width
  const left = -width / 2
  const color = colorOf(owner)
  const head = shorten(String(number ?? (isWide ? (owner ?? '') : name)), isWide ? 3 : Math.floor(width / 11))
  const size = Math.min(height * (deleted && !isWide ? 0.4 : 0.52), (stub * 1.3) / Math.max(2, head.length))
  const note = owner === null ? 'persistent znode' : isKnown ? `${owner}’s ephemeral znode` : `left behind by ${owner}`
  return (
    <g
      role="img"
      aria-label={`${path}, ${deleted ? 'deleted' : note}`}
      data-znode={name}
      data-deleted={deleted || undefined}
    >
      <title>{path}</title>
      <m.g initial={false} animate={{ y: deleted ? height * 0.12 : 0, rotate: deleted ? -6 : 0 }}>
        <path d={outline(left, width, height, 12)} fill={deleted ? 'var(--panel)' : softOf(owner)} />
        <path d={outline(left, stub, height, isWide ? 0 : 12)} fill={deleted ? softOf(owner) : color} />
        <path
          d={outline(left, width, height, 12)}
          fill="none"
          stroke={color}
          strokeWidth={2}
          strokeDasharray={deleted ? '6 7' : undefined}
        />
        <text
          className="name mid"
          x={left + stub / 2 + 2}
          y={height / 2 + size * (deleted && !isWide ? -0.1 : 0.35)}
          style={{ fontSize: Math.max(14, size), fill: deleted ? color : 'var(--on-strong)' }}
        >
          {head}
        </text>
        {isWide && (
          <text
            className="mono"
            x={left + stub + 12}
            y={height / 2 - 5}
            style={deleted ? { fill: 'var(--dim)' } : undefined}
          >
            {shorten(name, 16)}
          </text>
        )}
        {(isWide || deleted) && (
          <text
            className={deleted ? `zk-bad${isWide ? '' : ' mid'}` : 'note'}
            x={isWide ? left + stub + 12 : 0}
            y={height / 2 + 18}
            style={{ fontSize: deleted && isWide ? 17 : 14 }}
          >
            {deleted ? 'deleted' : note}
          </text>
        )}
      </m.g>
    </g>
  )
})
