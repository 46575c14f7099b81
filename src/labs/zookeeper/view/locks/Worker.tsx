import { memo } from 'react'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { ClientView, Queue } from '../../view-model/view-types.ts'
import { colorOf } from '../colors.ts'
import { clientText } from '../describe.ts'
import type { LocksPlan } from './layout.ts'

interface WorkerProps {
  client: ClientView
  kind: Queue['kind']
  plan: LocksPlan
}

/** A client as a robot. It is filled while it believes that it holds the lock. */
export const Worker = memo(function Worker({ client, kind, plan }: WorkerProps) {
  const { id, status, activity, session } = client
  const { y, size } = plan.worker
  const isDown = status === 'down'
  const isFilled = activity === 'holding' || activity === 'registered'
  const color = isDown ? 'var(--line-strong)' : colorOf(id)
  const isRoomy = plan.step >= 250
  const noun = kind === 'lock' ? 'Worker' : activity === 'watching' ? 'Caller' : 'Service'
  const tone = activity === 'holding' ? (session === 'expired' ? 'zk-bad' : 'zk-strong') : 'note'
  return (
    <Server
      id={id}
      label={`${id}, ${clientText(client, kind)}`}
      status={status}
      spot={{ x: 0, y, width: 140 * size, height: 104 * size }}
      data={{ 'data-activity': activity }}
    >
      <g transform={`scale(${size})`} style={{ color }}>
        <rect x={-70} y={-16} width={140} height={32} rx={8} fill="currentcolor" />
        <rect x={-13} y={-58} width={26} height={16} rx={5} fill="currentcolor" />
        <rect
          x={-60}
          y={-48}
          width={120}
          height={96}
          rx={28}
          fill={isDown ? 'var(--grey-soft)' : isFilled ? color : 'var(--panel)'}
          stroke={color}
          strokeWidth={3}
        />
        <Face
          mood={isDown ? 'dead' : activity === 'waiting' ? 'asleep' : status === 'up' ? 'awake' : 'frozen'}
          color={color}
          isFilled={isFilled}
        />
        {!isDown && <StatusBadge status={status} x={58} y={-44} r={20} />}
      </g>
      {activity === 'holding' && client.number !== null && (
        <Token number={client.number} color={color} size={size} worded={plan.step >= 300} />
      )}
      <text
        className="name mid"
        y={48 * size + (isRoomy ? 32 : 24)}
        style={{ fill: colorOf(id), fontSize: isRoomy ? 24 : 19 }}
      >
        {plan.step >= 115 ? `${noun} ${id}` : id}
      </text>
      <text
        className={`mid ${tone}`}
        y={48 * size + (isRoomy ? 56 : 44)}
        style={{ fontSize: plan.step >= 310 ? 17 : 14 }}
      >
        {clientText(client, kind, !isRoomy)}
      </text>
    </Server>
  )
})

/** The holder's fencing token, as a key with the number of its znode. */
function Token({ number, color, size, worded }: { number: number; color: string; size: number; worded: boolean }) {
  const r = Math.max(number > 99 ? 16 : 12, 19 * size)
  return (
    <g transform={`translate(${(worded ? 96 : 58) * size} ${(worded ? 4 : 34) * size})`} style={{ color }}>
      <path
        className="zk-stroke"
        d={`M${r} 0h${r * (worded ? 1.5 : 0.9)}v${r * 0.5}m${-r * 0.5} 0V0`}
        style={{ strokeWidth: r * 0.28 }}
      />
      <circle r={r} fill="var(--panel)" stroke={color} strokeWidth={r * 0.2} />
      <text
        className="name mid"
        y={Math.max(5, r * 0.36)}
        style={{ fill: color, fontSize: number > 99 ? 14 : Math.max(14, r) }}
      >
        {number}
      </text>
      {worded && (
        <text className="zk-own" x={-r} y={r + 20} style={{ fontSize: 16, fontWeight: 600 }}>
          token
        </text>
      )}
    </g>
  )
}

function Face({
  mood,
  color,
  isFilled,
}: {
  mood: 'dead' | 'asleep' | 'awake' | 'frozen'
  color: string
  isFilled: boolean
}) {
  const ink = isFilled ? 'var(--on-strong)' : color
  const line = (d: string, tone = ink) => <path className="zk-stroke" d={d} style={{ color: tone, strokeWidth: 4.5 }} />
  if (mood === 'dead')
    return (
      <>
        {line('M-31 -15l16 16m0 -16l-16 16M15 -15l16 16m0 -16l-16 16', 'var(--bad)')}
        {line('M-11 24h22', 'var(--dim)')}
      </>
    )
  if (mood === 'asleep')
    return line('M-34 -6q11 11 22 0M12 -6q11 11 22 0M-6 24h12M66 -56h11l-11 12h11M82 -80h14l-14 15h14')
  if (mood === 'frozen') return line('M-34 -6h22M12 -6h22M-8 24h16')
  return (
    <>
      {[-23, 23].map((x) => (
        <g key={x}>
          <circle cx={x} cy={-7} r={14} fill={isFilled ? ink : 'none'} stroke={ink} strokeWidth={3} />
          <circle cx={x - 3} cy={-9} r={6.5} fill={color} />
        </g>
      ))}
      {line('M-12 22q12 11 24 0')}
    </>
  )
}
