import { type Flying, shorten } from '../../../../kit/index.ts'
import {
  Appear,
  Card,
  Indoors,
  Label,
  type LabProps,
  Presence,
  type Room,
  Scene,
  StagePart,
  Stroke,
  textWidth,
  useIsFreePlay,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import type { ZooView } from '../../view-model/view-types.ts'
import { SERVER_COLOR } from '../colors.ts'
import { Robot, SessionClock } from '../marks.tsx'
import { lookOf, withWaitingPlaces } from '../messages.ts'
import { byUrgency, type Column, columnsOf, type LocksLayout, layOutLocks, waitingPlace } from './layout.ts'
import { Cord, Lane, Watch } from './Lines.tsx'
import { lateWrite, Store } from './Store.tsx'
import { TicketMark } from './Ticket.tsx'
import { Worker } from './Worker.tsx'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 450 } : { width: 760, height: 310 })

export function LocksStage(props: LabProps<ZooView>) {
  const { view } = props
  const columns = columnsOf(view)
  const store = useShows('file') && view.queue.kind !== 'register' ? view.store : null
  const keys = columns.map(({ key }) => key)
  // Three columns always fit, so their order cannot change the layout.
  const urgent = keys.length > 3 ? byUrgency(columns, view) : keys
  const servers = view.servers.map(({ id }) => id)
  const layout = useLayout(layOutLocks, { keys, urgent, servers, hasStore: store !== null })
  const message = (flight: Flying, laid: LocksLayout) => {
    const look = lookOf(flight, laid, flight.to === 'store' ? waitingPlace(laid, flight.from) : undefined)
    if (flight.type !== 'StoreWrite') return flight.type === 'Close' ? null : { ...look, text: undefined }
    return store?.fencing || look.text === undefined ? look : { ...look, text: 'write' }
  }
  return (
    <Scene
      {...props}
      {...{ layout, message, least }}
      className="zk-locks"
      world={withWaitingPlaces(props.world)}
      label={`The znodes under ${view.queue.path}, and their clients`}
      under={(laid, room) => <Board view={view} layout={laid} room={room} columns={columns} />}
    >
      {(laid) => (
        <>
          {view.servers.map((server) => (
            <Robot key={server.id} server={server} size={laid.robot} color={SERVER_COLOR} isTight />
          ))}
          {store !== null && (
            <StagePart name="file">
              <Store store={store} width={laid.store.width} height={laid.store.height} />
            </StagePart>
          )}
          <Clients of={props} layout={laid} columns={columns} store={store} />
          <Tickets view={view} layout={laid} columns={columns} />
        </>
      )}
    </Scene>
  )
}

interface QueueProps {
  view: ZooView
  layout: LocksLayout
  columns: readonly Column[]
}

/** The room, and ZooKeeper as a board on its wall. The parent znode is a line with a hook for each child. */
function Board({ view, layout, room, columns }: QueueProps & { room: Room }) {
  const { board, office, rail, xs, ticket, worker, narrow } = layout
  const path = shorten(view.queue.path, 11)
  const width = textWidth(path, 15, 'mono') + 20
  const more = columns.length - xs.size
  const hooks = columns.map((column) => {
    const x = xs.get(column.key)
    return x === undefined || column.ticket?.deleted !== false ? '' : `M${x} ${rail.y}V${ticket.y}`
  })
  const end = board.x + board.width - 14
  const beside = narrow ? { x: office.x + 14, y: office.y + 38 } : { x: office.x + 132, y: office.y + 19 }
  return (
    <>
      <Indoors {...room} floor={worker.top + worker.size * 0.86} wall="wall-cool" panels={0} />
      <Card {...board} rx={16} />
      <Label text="ZooKeeper" x={office.x + 14} y={office.y + 18} anchor="start" size={narrow ? 17 : 20} weight={700} />
      {view.leader === null && <Label text="no leader" {...beside} anchor="start" weight={640} color="var(--notice)" />}
      <Stroke d={`M${rail.x} ${rail.y}H${end}${hooks.join('')}`} color="var(--line-strong)" />
      <rect x={rail.x - 4} y={rail.y - 12} width={width} height={24} rx={8} fill="var(--grey)" />
      <Label className="mono on" text={path} x={rail.x + 6} y={rail.y} anchor="start" weight={500} />
      {more > 0 && (
        <>
          <rect x={end - 76} y={rail.y - 6} width={78} height={12} fill="var(--panel)" />
          <Label text={`+ ${more} more`} x={end} y={rail.y + (narrow ? 3 : 0)} size={14} anchor="end" />
        </>
      )}
    </>
  )
}

function Tickets({ view: { queue }, layout: { xs, ticket: box }, columns }: QueueProps) {
  const { width, height } = box
  const lowest = queue.tickets.find(({ deleted }) => !deleted)
  return (
    <StagePart name="znodes">
      <Presence>
        {columns.map(({ key, ticket }) => {
          const x = xs.get(key)
          if (x === undefined || ticket === null) return null
          return (
            <Appear key={ticket.path} x={x + box.x} y={box.y} falls>
              <TicketMark {...{ ticket, width, height }} kind={queue.kind} isLowest={ticket === lowest} />
            </Appear>
          )
        })}
      </Presence>
    </StagePart>
  )
}

/** Whether a service has its znode, and has not crashed. */
const isAlive = ({ queue, clients }: ZooView, name: string): boolean =>
  queue.tickets.some(
    (one) =>
      one.name === name && !one.deleted && !clients.some(({ id, status }) => id === one.author && status === 'down'),
  )

function Clients(props: Omit<QueueProps, 'view'> & { of: LabProps<ZooView>; store: ZooView['store'] }) {
  const isFree = useIsFreePlay()
  const { of, layout, columns, store } = props
  const { view, world } = of
  const shown = view.clients.flatMap((client) => {
    const x = layout.xs.get(client.id)
    return x === undefined ? [] : [{ client, x, layout }]
  })
  const late = store === null ? undefined : lateWrite(store)
  const ticketOf = (id: string) => columns.find(({ client }) => client === id)?.ticket
  const watchedBy = (path: string | null) => columns.find(({ ticket }) => ticket?.path === path)?.key ?? null
  const isLate = ({ id, activity }: ZooView['clients'][number]) =>
    late?.by === id && (activity === 'holding' ? ticketOf(id)?.number === late.number : late === store?.writes.at(-1))
  const { flights } = world
  const isCrowded = !layout.narrow && (view.clients.some(isLate) || flights.some(({ held }) => held))
  return (
    <>
      {store !== null &&
        shown.map(({ client }) => (
          <Lane key={client.id} {...{ layout, client, flights, isCrowded }} late={(isLate(client) && late) || null} />
        ))}
      <StagePart name="watches">
        {shown.map((one) => (
          <Watch key={one.client.id} {...one} watched={watchedBy(one.client.watching)} />
        ))}
      </StagePart>
      {shown.map((one) => (
        <Cord key={one.client.id} {...one} of={of} isTied={ticketOf(one.client.id)?.owner === one.client.id} />
      ))}
      <StagePart name="sessions">
        {shown.map(({ client, x }) => (
          <SessionClock
            key={client.id}
            x={x}
            {...layout.clock}
            client={client.id}
            session={client.session}
            isNew={client.hasNewSession && (layout.isRoomy || layout.step >= 200 || !isFree)}
            words={layout.step >= 160 ? 2 : layout.step >= 118 && client.session !== 'expired' ? 1 : 0}
          />
        ))}
      </StagePart>
      {shown.map(({ client }) => (
        <Worker
          key={client.id}
          {...{ client, layout }}
          kind={view.queue.kind}
          hasKey={store?.fencing === true}
          isLate={isLate(client)}
          isOutdated={client.knows.some((name) => !isAlive(view, name))}
        />
      ))}
    </>
  )
}
