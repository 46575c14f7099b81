import { memo } from 'react'
import type { Status } from '../../../../kernel/types.ts'
import { ownerColor, ownerInk } from '../colours.ts'
import type { Part } from '../focus.ts'
import { Sign } from './Sign.tsx'

/** Primitive props only, so that an unchanged mark skips rendering. */
export interface RingMarkProps {
  id: string
  index: number
  radius: number
  status: Status
  member: string
  /** Its only token, if the mark can be dragged along the ring. */
  token?: number | undefined
  /** A word for an unusual state, or its copy of the followed key. */
  tag?: string | undefined
  isBad?: boolean
  sign?: Part['sign'] | undefined
  /** Where the sign is, in radians. */
  angle?: number | undefined
  hints?: number
  differs?: boolean
}

/** A server in its own colour. It is hollow while it is not a running member of the ring. */
export const RingMark = memo(function RingMark(props: RingMarkProps) {
  const { id, index, radius, status, member, token, tag, isBad, sign, angle = -Math.PI / 4, hints = 0, differs } = props
  const isOut = status === 'down' || member === 'left'
  const isSolid = !isOut && status === 'up' && member === 'normal'
  const size = Math.min(28, radius * (id.length > 2 ? 0.8 : 0.9))
  return (
    <g
      className="ring-mark"
      data-token={token}
      data-solid={isSolid}
      style={{ color: isOut ? 'var(--dim)' : ownerColor(index) }}
    >
      <circle className="ring-body" r={radius} />
      {size >= 13 && (
        <text
          className="name mid"
          y={size * 0.35 - (tag === undefined || radius > 34 ? 0 : 3)}
          style={{ fontSize: size, fill: isSolid ? ownerInk(index) : isOut ? 'var(--dim)' : 'var(--ink)' }}
        >
          {id}
        </text>
      )}
      {size >= 13 && tag !== undefined && <Tag text={tag} y={radius + 3} isBad={isBad} />}
      {sign !== undefined && (
        <g transform={`translate(${Math.cos(angle) * radius * 1.08} ${Math.sin(angle) * radius * 1.08})`}>
          <Sign sign={sign} size={radius > 26 ? 13 : 9} />
        </g>
      )}
      {hints > 0 && size >= 13 && <Tag text={hints === 1 ? '1 hint' : `${hints} hints`} y={-radius - 6} />}
      {differs && !isOut && <circle className="ring-differs" r={radius + 4} />}
    </g>
  )
})

function Tag({ text, y, isBad }: { text: string; y: number; isBad?: boolean | undefined }) {
  const width = text.length * 8 + 16
  return (
    <g className="ring-tag" data-bad={isBad || undefined} transform={`translate(0 ${y})`}>
      <rect x={-width / 2} y={-11} width={width} height={22} rx={11} />
      <text className="mid" y={5}>
        {text}
      </text>
    </g>
  )
}
