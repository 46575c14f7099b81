import { useCallback } from 'react'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Move } from '../../../../ui/motion/Move.tsx'
import { pathOf, type Room } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import { shorten } from '../../narration/words.ts'
import type { ClientView, ZooView } from '../../view-model/view-types.ts'
import { colorOf } from '../colors.ts'
import { Eye, lookOf, ServerDisc, SessionClock } from '../marks.tsx'
import { type Column, columnsOf, eyeOf, type LocksPlan, planLocks, watchRoute } from './layout.ts'
import { Store } from './Store.tsx'
import { TicketMark } from './Ticket.tsx'
import { Worker } from './Worker.tsx'

const RULES = {
  lock: ['The lowest number', 'holds the lock.'],
  elect: ['The lowest number', 'is the leader.'],
  register: ['One znode for', 'each live service.'],
}

const least = (narrow: boolean) => (narrow ? { width: 340, height: 450 } : { width: 760, height: 360 })

export function LocksStage(props: LabProps<ZooView>) {
  const { view, world } = props
  const columns = columnsOf(view)
  const keys = columns.map(({ key }) => key).join('\n')
  const servers = view.servers.map(({ id }) => id).join()
  const hasStore = view.store !== null && view.queue.kind !== 'register'
  const plan = useCallback(
    (room: Room) => planLocks(room, keys.split('\n'), servers.split(','), hasStore),
    [keys, servers, hasStore],
  )
  const isCut = ({ id, server }: ClientView): boolean => world.cuts.some(({ from, to }) => from === id && to === server)
  const isFired = ({ id }: ClientView): boolean =>
    world.flights.some(({ type, to }) => type === 'WatchEvent' && to === id)
  return (
    <Scene
      {...props}
      label={`The queue in ${view.queue.path}, and its clients`}
      plan={plan}
      message={(flight, laid) => messageLook(flight, laid as LocksPlan, view, columns)}
      least={least}
      cuts="own"
      under={(laid, room) => <Ensemble view={view} plan={laid} room={room} columns={columns} />}
    >
      {(laid, room) => (
        <>
          {view.servers.map((server) => (
            <ServerDisc key={server.id} server={server} r={laid.serverRadius} colored={false} />
          ))}
          {hasStore && <Store view={view} plan={laid} narrow={room.narrow} />}
          {columns.map((column, i) => {
            const client = view.clients.find(({ id }) => id === column.client)
            const parts = { column, client, kind: view.queue.kind, plan: laid, isFirst: i === 0 }
            return <Place key={column.key} {...parts} isCut={client !== undefined && isCut(client)} />
          })}
          {view.clients.map(
            (client) =>
              client.watching !== null && (
                <WatchLine
                  key={client.id}
                  plan={laid}
                  id={client.id}
                  watched={watchedBy(client, columns)}
                  fired={isFired(client)}
                />
              ),
          )}
        </>
      )}
    </Scene>
  )
}

/** A watch event travels along its watch. */
function messageLook(flight: Flying, plan: LocksPlan, { clients }: ZooView, columns: readonly Column[]) {
  if (flight.type === 'Close') return null
  const x = plan.xs.get(flight.to)
  const client = clients.find(({ id }) => id === flight.to)
  if (flight.type !== 'WatchEvent' || x === undefined || client === undefined) return lookOf(flight)
  return { ...lookOf(flight), route: watchRoute(eyeOf(plan, x, watchedBy(client, columns)), plan, x) }
}

interface PlaceProps {
  column: Column
  client: ClientView | undefined
  kind: ZooView['queue']['kind']
  plan: LocksPlan
  isCut: boolean
  isFirst: boolean
}

/** One place in the queue, which glides when the queue moves up. */
function Place({ column: { key, ticket }, client, kind, plan, isCut, isFirst }: PlaceProps) {
  const x = plan.xs.get(key)
  if (x === undefined) return null
  return (
    <Move x={x} y={0}>
      {client && <Cord plan={plan} client={client} hasTicket={ticket?.deleted === false} isCut={isCut} />}
      {isFirst && client?.session && plan.step < 250 && plan.step >= 110 && (
        <text className="note end" x={-6} y={plan.clock.y - plan.clock.r - 5}>
          session
        </text>
      )}
      <Presence>
        {ticket && (
          <Appear key={ticket.path} x={0} y={plan.ticket.top} falls>
            <TicketMark ticket={ticket} plan={plan} isKnown={client !== undefined} />
          </Appear>
        )}
      </Presence>
      {client && <Worker client={client} kind={kind} plan={plan} />}
    </Move>
  )
}

const watchedBy = ({ watching }: ClientView, columns: readonly Column[]): string | null =>
  columns.find(({ ticket }) => ticket?.path === watching)?.key ?? null

function Ensemble({
  view,
  plan,
  room,
  columns,
}: {
  view: ZooView
  plan: LocksPlan
  room: Room
  columns: readonly Column[]
}) {
  const more = columns.length - plan.xs.size
  const { card, root, rail, spots, serverRadius } = plan
  const size = root.height > 40 ? 22 : 16
  const path = shorten(view.queue.path, 11)
  const first = spots.get(view.servers[0]?.id ?? '') ?? card
  return (
    <>
      <Card {...card} rx={20} />
      <text
        className="name"
        x={root.x}
        y={card.y + Math.min(44, root.y - card.y - 12)}
        style={{ fontSize: room.narrow ? 19 : 22 }}
      >
        {room.narrow && view.servers.length > 4 ? 'ZooKeeper' : 'Inside ZooKeeper'}
      </text>
      {!room.narrow && (
        <text className="note end" x={first.x - serverRadius - 12} y={first.y + 5}>
          {view.leader === null
            ? 'no leader yet'
            : `copied on ${view.servers.length === 1 ? 'one server' : `${view.servers.length} servers`}`}
        </text>
      )}
      <path className="zk-stroke" style={{ color: 'var(--line-strong)' }} d={railOf(plan, columns)} />
      <rect {...root} width={path.length * size * 0.6 + size * 1.8} rx={root.height / 3.5} fill="var(--dim)" />
      <text className="mono on" x={root.x + size * 0.9} y={rail + size * 0.34} style={{ fontSize: size }}>
        {path}
      </text>
      {!room.narrow &&
        RULES[view.queue.kind].map((words, i) => (
          <text
            key={words}
            className="note"
            x={root.x}
            y={plan.ticket.top + plan.ticket.height / 2 + 22 * i}
            style={{ fontSize: size > 20 ? 18 : 14 }}
          >
            {words}
          </text>
        ))}
      {more > 0 && (
        <text className="note end" x={card.x + card.width - 14} y={card.y + card.height - 6}>
          + {more} more
        </text>
      )}
    </>
  )
}

/** The parent's line, with a hook for each znode. That of a deleted one is empty. */
function railOf({ root, rail, xs, ticket: { top } }: LocksPlan, columns: readonly Column[]): string {
  const hooks = columns.map(({ key, ticket }) => {
    const x = xs.get(key)
    return x === undefined || ticket === null ? '' : `M${x - 20} ${rail}q20 0 20 18${ticket.deleted ? '' : `V${top}`}`
  })
  return `M${root.x + 20} ${rail}H${Math.max(root.x + 120, ...xs.values()) - 20}${hooks.join('')}`
}

/** The session ties a client to its znode. */
function Cord({
  plan,
  client,
  hasTicket,
  isCut,
}: {
  plan: LocksPlan
  client: ClientView
  hasTicket: boolean
  isCut: boolean
}) {
  const { ticket, card, clock, worker, step } = plan
  const foot = worker.y - 56 * worker.size
  const isAlive = client.session !== null && client.session !== 'expired'
  const isHeard = isAlive && client.status === 'up' && client.phase === 'connected' && !isCut
  return (
    <g style={{ color: colorOf(client.id) }}>
      {isAlive && (
        <path
          className="zk-stroke"
          d={`M0 ${hasTicket ? ticket.top + ticket.height : card.y + card.height}V${clock.y}`}
        />
      )}
      <path
        className="zk-stroke"
        d={`M0 ${clock.y}V${foot}`}
        {...(!isHeard && { strokeDasharray: '0.1 9', style: { color: 'var(--line-strong)' } })}
      />
      <SessionClock x={0} y={clock.y} r={clock.r} client={client} worded={step >= 250} />
      {isCut && (
        <text className="zk-bad" x={8} y={foot - 4} style={{ fontSize: 14 }}>
          cut off
        </text>
      )}
    </g>
  )
}

function WatchLine({
  plan,
  id,
  watched,
  fired,
}: {
  plan: LocksPlan
  id: string
  watched: string | null
  fired: boolean
}) {
  const x = plan.xs.get(id)
  if (x === undefined) return null
  const eye = eyeOf(plan, x, watched)
  const isRoomy = plan.step >= 300 && plan.clock.y - plan.card.y - plan.card.height > 64
  const r = Math.min(23, 6 + plan.worker.size * 15)
  return (
    <g style={{ color: colorOf(id) }} aria-hidden="true" pointerEvents="none">
      <path className="zk-stroke" d={pathOf(watchRoute(eye, plan, x))} strokeDasharray="0.1 9" />
      <Eye {...eye} r={r} client={id} fired={fired} />
      {plan.step >= 110 && watched !== null && (isRoomy || plan.step < 250) && (
        <text
          className="zk-own"
          x={eye.x + (isRoomy ? 22 : 16)}
          y={plan.card.y + plan.card.height + (isRoomy ? 26 : 18)}
          style={{ fontSize: isRoomy ? 16 : 14, fontWeight: 600 }}
        >
          {isRoomy ? `${id}’s watch` : 'watch'}
        </text>
      )}
    </g>
  )
}
