import { type CSSProperties, useEffect, useRef } from 'react'
import { SECOND } from '../../../kit/index.ts'
import {
  Arc,
  Countdown,
  type Face,
  Label,
  Machine,
  memoByValue,
  type Point,
  Server,
  StatusBadge,
  Stroke,
  useStage,
} from '../../../ui/index.ts'
import type { ClientView, ServerView } from '../view-model/view-types.ts'
import { colorOf } from './colors.ts'
import { serverLabel } from './describe.ts'

// Marks that several topics share.

const BELL = 'M-13 9q4 -4 4 -12a9 9 0 0 1 18 0q0 8 4 12zM-3 12a3.5 3.5 0 0 0 6 0M0 -12v-3'
const SOUND = 'M-21 2q-3 -9 2 -16M-28 3q-4 -12 3 -22M20 -2q0 -9 -7 -15M27 -3q0 -12 -9 -20'

/** A watch. It is filled while it rings. */
export function Bell({ x, y, r, client, rings = false }: Point & { r: number; client: string; rings?: boolean }) {
  const color = colorOf(client)
  return (
    <g transform={`translate(${x} ${y}) scale(${r / 16})`}>
      <g transform={rings ? 'rotate(-16) scale(1.2)' : undefined}>
        <path d={BELL} fill={rings ? color : 'var(--panel)'} />
        <Stroke d={BELL} color={color} width={2.4} />
      </g>
      {rings && <Stroke d={SOUND} color={color} width={2.2} />}
    </g>
  )
}

/** A fencing token: a key whose head, at the point, shows the number. */
export function Key({ number, color, r, x = 0, y = 0 }: Partial<Point> & { number: number; color: string; r: number }) {
  const size = number > 99 ? r + 4 : r
  return (
    <g transform={`translate(${x} ${y})`}>
      <Stroke d={`M${size} 0h${r * 1.4}v${r / 2}m${-r / 2} 0V0`} color={color} width={r * 0.28} />
      <circle r={size} fill="var(--panel)" stroke={color} strokeWidth={r * 0.2} />
      <Label text={`${number}`} size={number > 9 ? 14 : 17} weight={700} color={color} />
    </g>
  )
}

/** A client's line to ZooKeeper. It is dotted while no heartbeats travel on it. */
export function Line({ d, client, isSilent }: { d: string; client: string; isSilent?: boolean }) {
  return isSilent ? <Stroke d={d} width={3} dash="0.1 8" /> : <Stroke d={d} width={3} color={colorOf(client)} />
}

interface SessionProps extends Point {
  r: number
  client: string
  session: ClientView['session']
  /** It follows one that has expired. */
  isNew?: boolean
  /** The words to its right: none, the time left, or also what it is. */
  words: 0 | 1 | 2
}

/** A session as a timer that runs down between heartbeats. */
export const SessionClock = memoByValue(function SessionClock(props: SessionProps) {
  const { x, y, r, client, session, isNew, words } = props
  if (session === null) return null
  const isExpired = session === 'expired'
  const color = colorOf(client)
  const place = { x: r + 8, anchor: 'start' } as const
  const line = { ...place, y: words === 2 ? 10 : 0, weight: 640 }
  const title = isExpired
    ? { text: 'session', weight: 640, color: 'var(--notice)' }
    : { text: isNew ? 'new session' : 'session', color: 'var(--dim)' }
  const unit = words === 2 ? 's left' : 's'
  const style = { '--zk-pie': r - 4 } as CSSProperties
  return (
    <g
      className="zk-pie"
      transform={`translate(${x} ${y})`}
      style={style}
      data-session={isExpired ? 'expired' : 'open'}
    >
      {words === 2 && <Label {...place} {...title} y={-9} />}
      {isExpired ? (
        <>
          <StatusBadge status="down" x={0} y={0} r={r} />
          {words > 0 && <Label {...line} text="expired" color="var(--notice)" />}
        </>
      ) : (
        <circle r={r} fill="var(--panel)" stroke={color} strokeWidth={2.5} />
      )}
      {!isExpired && session.expiresAt === null && words > 0 && (
        <Label {...line} text={words === 2 ? 'on hold' : 'held'} />
      )}
      {!isExpired && session.expiresAt !== null && (
        <>
          <Arc dueAt={session.expiresAt} full={session.timeout} radius={(r - 4) / 2} color={color} />
          {words > 0 && (
            <TimeLeft x={line.x} y={line.y + 5} until={session.expiresAt} most={session.timeout} unit={unit} />
          )}
        </>
      )}
    </g>
  )
})

/** The leader expires sessions only once a tick, so more than the timeout can be left: `6+ s`. */
function TimeLeft({ until, most, unit, ...at }: Point & { until: number; most: number; unit: string }) {
  const { cursor } = useStage()
  const text = useRef<SVGTextElement>(null)
  // It changes with simulated time, between the engine's frames.
  useEffect(() => {
    const draw = (now: number): void => {
      const left = until > now ? Math.max(1, Math.round((until - now) / SECOND)) : 0
      const words = `${left > Math.ceil(most / SECOND) ? `${Math.round(most / SECOND)}+` : left} ${unit}`
      if (text.current !== null && text.current.textContent !== words) text.current.textContent = words
    }
    draw(cursor.now())
    return cursor.subscribe(draw)
  }, [cursor, until, most, unit])
  return <text ref={text} fontWeight={640} {...at} />
}

export function Robot(props: { server: ServerView; size: number; color: string; isTight?: boolean }) {
  const { server, size, color, isTight = size < 56 } = props
  const { id, role, phase } = server
  const leads = role === 'leader' && phase === 'broadcast'
  const face: Face = role === 'looking' ? 'calling' : server.patience ? 'worried' : leads ? 'happy' : 'calm'
  return (
    <Figure
      {...{ id, role, size, color, face, leads, isTight }}
      patience={server.patience}
      label={serverLabel(server)}
    />
  )
}

type FigureProps = Pick<ServerView, 'id' | 'role' | 'patience'> & {
  size: number
  color: string
  face: Face
  leads: boolean
  /** The timer covers its face, because a neighbour stands too close. */
  isTight: boolean
  label: string
}

const Figure = memoByValue(function Figure({ id, role, label, leads, patience, isTight, ...look }: FigureProps) {
  return (
    <Server {...{ id, label }} data={{ 'data-role': role }}>
      <Machine {...look} text={id} crowned={role === 'leader'} filled={leads} />
      <Countdown
        timer={patience ?? undefined}
        x={look.size * (isTight ? 0.2 : 0.46)}
        y={look.size * (isTight ? -0.24 : -0.44)}
      />
    </Server>
  )
})
