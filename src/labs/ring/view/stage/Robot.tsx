import { who } from '../../../../kit/index.ts'
import type { ReactNode } from 'react'
import { type Face, Machine, Server } from '../../../../ui/index.ts'
import { positionOf } from '../../protocol/store/positions.ts'
import type { RingLabView, ServerView } from '../../view-model/view-types.ts'
import { describeServer, hintCount } from '../describe.ts'
import { onlyToken } from '../../view-model/free-position.ts'

interface RobotProps {
  view: RingLabView
  server: ServerView
  size: number
  color: string
  face?: Face
  /** How far the robot stands above the middle of its spot. */
  lift?: number
  /** The token that a drag of it moves. */
  token?: number | undefined
  /** What it holds of the followed key, for its accessible name. */
  holds?: readonly string[]
  children?: ReactNode
}

/** With less room than this, a name does not fit on a robot. */
export const NAMED = 34

const ENVELOPE = 'M0 0h22v15h-22zm22 0l-11 9 -11 -9'
const HINT = { fill: 'var(--panel)', stroke: 'var(--violet)', strokeWidth: 2, strokeLinejoin: 'round' } as const

/** A server in any of the pictures. It holds an envelope while it keeps a hint, and is grey once it has left the ring. */
export function Robot(props: RobotProps) {
  const { view, server, size, color, face = 'calm', lift = 0, token, holds = [], children } = props
  const { id, member, keys } = server
  const data = { 'data-member': member ?? 'none', 'data-keys': keys, 'data-hints': hintCount(server) }
  // A removed server may still take itself for a member.
  const isRemoved = view.removed.includes(id)
  const only = token === undefined ? undefined : onlyToken(view, id)
  const envelope = `translate(0 ${-size * 0.66}) scale(${Math.min(1.4, size / 48)}) translate(-11 0)`
  const name = only === undefined ? who(id) : `${who(id)} at ${positionOf(only, view.size)}`
  return (
    <Server
      id={id}
      label={[describeServer(view, id).replace(who(id), () => name), ...holds].join(', ')}
      data={{ ...data, 'data-token': token, 'data-drag': token }}
    >
      <g transform={`translate(0 ${-lift})`}>
        <Machine
          {...{ id, size }}
          face={isRemoved ? 'worried' : face}
          color={member === 'left' || isRemoved ? 'var(--dim)' : color}
          text={size >= NAMED ? id : ''}
          {...(size >= 80 && { fontSize: 20 })}
          crowned={view.layout === 'replicas' && id === view.servers[0]?.id}
        />
        {server.hints.length > 0 && member !== 'left' && <path {...HINT} d={ENVELOPE} transform={envelope} />}
      </g>
      {children}
    </Server>
  )
}
