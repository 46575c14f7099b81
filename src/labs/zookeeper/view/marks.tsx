import { type CSSProperties, memo, useEffect, useRef } from 'react'
import { SECOND } from '../../../base/units.ts'
import type { Flying } from '../../../lab/narration/world-view.ts'
import { hueColor } from '../../../ui/hue.ts'
import { Arc } from '../../../ui/stage/arc.tsx'
import type { Point } from '../../../ui/stage/geometry.ts'
import type { Look } from '../../../ui/stage/scene/message-marks.ts'
import { Server } from '../../../ui/stage/scene/Server.tsx'
import { Crown, Disc } from '../../../ui/stage/scene/shapes.tsx'
import { useStage } from '../../../ui/stage/stage-context.ts'
import type { ClientView, ServerView } from '../view-model/view-types.ts'
import { colorOf } from './colors.ts'
import { serverLabel } from './describe.ts'

// Marks that several topics share.

export function Eye({ x, y, r, client, fired = false }: Point & { r: number; client: string; fired?: boolean }) {
  const color = colorOf(client)
  return (
    <g transform={`translate(${x} ${y}) scale(${r / 22})`} style={{ color: fired ? 'var(--on-strong)' : color }}>
      <circle r={22} fill={fired ? color : 'var(--panel)'} stroke={color} strokeWidth={2.5} />
      <path className="zk-stroke" d="M-14 0q14 -17 28 0q-14 17 -28 0z" />
      <circle r={4.5} fill="currentcolor" />
    </g>
  )
}

/** A session as a clock that runs down between heartbeats. */
export function SessionClock({
  x,
  y,
  r,
  client: { id, session },
  worded,
}: Point & { r: number; client: ClientView; worded: boolean }) {
  if (session === null) return null
  const isExpired = session === 'expired'
  const cross = r * 0.36
  return (
    <g className="zk-pie" transform={`translate(${x} ${y})`} style={{ '--zk-pie': r - 4 } as CSSProperties}>
      <circle
        r={r}
        fill={isExpired ? 'var(--bad-soft)' : 'var(--panel)'}
        stroke={isExpired ? 'var(--bad)' : colorOf(id)}
        strokeWidth={2.5}
      />
      {isExpired ? (
        <path
          className="zk-stroke"
          style={{ color: 'var(--bad)' }}
          d={`M${-cross} ${-cross}L${cross} ${cross}M${cross} ${-cross}L${-cross} ${cross}`}
        />
      ) : (
        session.expiresAt !== null && (
          <Arc dueAt={session.expiresAt} full={session.timeout} radius={(r - 4) / 2} color={colorOf(id)} />
        )
      )}
      {worded && (
        <g transform={`translate(${-r - 10} 0)`}>
          <text className={isExpired ? 'end zk-bad' : 'end note'} y={-4} style={{ fontSize: 16 }}>
            session
          </text>
          {isExpired || session.expiresAt === null ? (
            <text className={isExpired ? 'end zk-bad' : 'end zk-strong'} y={17} style={{ fontSize: 16 }}>
              {isExpired ? 'expired' : 'on hold'}
            </text>
          ) : (
            <TimeLeft until={session.expiresAt} />
          )}
        </g>
      )}
    </g>
  )
}

function TimeLeft({ until }: { until: number }) {
  const { cursor } = useStage()
  const text = useRef<SVGTextElement>(null)
  // It changes with simulated time, between the engine's frames.
  useEffect(() => {
    const draw = (now: number): void => {
      const words = `${(Math.max(0, until - now) / SECOND).toFixed(1)} s left`
      if (text.current !== null && text.current.textContent !== words) text.current.textContent = words
    }
    draw(cursor.now())
    return cursor.subscribe(draw)
  }, [cursor, until])
  return <text ref={text} className="end zk-strong" y={17} style={{ fontSize: 16 }} />
}

export const ServerDisc = memo(function ServerDisc({
  server,
  r,
  colored,
}: {
  server: ServerView
  r: number
  colored: boolean
}) {
  const { id, status, role, phase, epoch, leader } = server
  const color = colored && phase === 'broadcast' ? hueColor(epoch) : 'var(--dim)'
  return (
    <Server id={id} label={serverLabel(server)} status={status} data={{ 'data-role': role }}>
      <Disc
        r={r}
        name={id}
        sub={role === 'looking' ? `votes ${leader}` : role}
        color={color}
        filled={role === 'leader' && phase === 'broadcast'}
        status={status}
      />
      {role === 'leader' && <Crown y={-r - 3} size={Math.max(0.45, Math.min(1, r / 48))} color={color} />}
    </Server>
  )
})

const ANSWERS = new Set(['Reply', 'Connected', 'ACK', 'ACKEPOCH'])

export const clientOf = ({ from, to }: Flying): string | undefined => [from, to].find((id) => id.startsWith('c'))

/** A client's messages have its colour, and the servers' have their epoch's. */
export function lookOf(flight: Flying): Look {
  const client = clientOf(flight)
  return {
    text: flight.payload ?? undefined,
    color: client === undefined ? undefined : colorOf(client),
    hollow: ANSWERS.has(flight.type),
  }
}
