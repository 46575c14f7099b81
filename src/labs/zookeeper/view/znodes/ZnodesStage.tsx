import { type Flying, plural } from '../../../../kit/index.ts'
import {
  add,
  Blocked,
  Bubble,
  Indoors,
  Label,
  type LabProps,
  type Layout,
  linesOf,
  pathOf,
  type Room,
  routeIn,
  Scene,
  StagePart,
  Stroke,
  useIsFreePlay,
  useLayout,
  useShows,
  useSpeeches,
} from '../../../../ui/index.ts'
import { counterOf } from '../../protocol/data/zxid.ts'
import type { ClientView, ZooView } from '../../view-model/view-types.ts'
import { colorOf, SERVER_COLOR } from '../colors.ts'
import { Line, Robot, SessionClock } from '../marks.tsx'
import { clientOf, lookOf, withWaitingPlaces } from '../messages.ts'
import { orderedSides } from '../sides.ts'
import { Visitor, wordingOf } from '../Visitor.tsx'
import { layOutZnodes, type ZnodesLayout } from './layout.ts'
import { Tree } from './Trees.tsx'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 700, height: 310 })

/** A write shows only its value, so that its pill fits between two servers. */
function message(flight: Flying, layout: Layout) {
  const look = lookOf(flight, layout)
  if (flight.held && ['COMMIT', 'PING'].includes(flight.type)) return null
  const text = look.text?.replace(/^.* = | \/.*$/, '')
  return { ...look, text, color: clientOf(flight) === undefined ? SERVER_COLOR : look.color }
}

export function ZnodesStage(props: LabProps<ZooView>) {
  const { view } = props
  const { rows, moreRows } = view
  const hasNumbers = useShows('numbers', false)
  const layOut = useLayout(layOutZnodes, orderedSides(props.world))
  const under = (layout: ZnodesLayout, room: Room) => (
    <>
      <Indoors {...room} floor={layout.floor} panels={room.narrow ? 0 : room.height * 0.2} />
      <Delays flights={props.world.flights} layout={layout} />
      {view.clients.map((client) => (
        <Connection key={client.id} client={client} layout={layout} />
      ))}
    </>
  )
  const copiesIn = ({ spots }: Layout) =>
    view.servers
      .map(({ id, status, zxid }, index) => {
        const write = hasNumbers ? counterOf(zxid) : null
        return { id, index, write, x: spots.get(id)?.x ?? 0, isDown: status === 'down' }
      })
      .toSorted((a, b) => a.x - b.x)
  return (
    <Scene
      {...props}
      {...{ message, least, under }}
      world={withWaitingPlaces(props.world)}
      label="The tree of znodes on each server, and the clients"
      layout={layOut}
      island="none"
    >
      {(layout, room) => (
        <>
          <StagePart name="trees">
            {layout.cards.map((card, i) => (
              <Tree
                key={card.x}
                {...{ rows, moreRows, card }}
                copies={layout.isShared ? copiesIn(layout) : copiesIn(layout).slice(i, i + 1)}
                step={layout.isShared ? layout.step : null}
              />
            ))}
          </StagePart>
          {view.servers.map((server) => (
            <Robot key={server.id} server={server} size={layout.robot} color={SERVER_COLOR} />
          ))}
          <Clients view={view} layout={layout} room={room} />
        </>
      )}
    </Scene>
  )
}

function Connection({ client: { id, server, phase, isAhead }, layout }: { client: ClientView; layout: ZnodesLayout }) {
  const route = server === null || phase === 'closed' ? null : routeIn(layout, id, server)
  if (route === null) return null
  if (isAhead) return <Blocked route={route} share={0.9} />
  return (
    <g opacity={0.7}>
      <Line d={pathOf(route, 0, 1, 10)} client={id} isSilent={phase !== 'connected'} />
    </g>
  )
}

/** The links that hold messages back. */
function Delays({ flights, layout }: { flights: readonly Flying[]; layout: ZnodesLayout }) {
  const links = new Map(
    flights.filter(({ held }) => held).map(({ from, to }) => [`${from} ${to}`, routeIn(layout, from, to)]),
  )
  // The tray is far from the link, so it names the receiver.
  const isNamed = useIsFreePlay() && layout.tray !== null && links.size === 1
  return [...links].map(([link, route], i) => {
    if (route === null) return null
    const { x, y } = layout.tray === null ? add(route(0.42), { x: 0, y: 1 }, 33) : { ...layout.tray, y: 16 }
    const words = isNamed
      ? { text: [`delayed for ${link.split(' ')[1]}`, 'delayed'], width: 2 * x - 8 }
      : { text: 'delayed' }
    return (
      <g key={link}>
        <Stroke d={pathOf(route)} color="var(--fault)" width={3} dash="2 8" />
        {i === 0 && <Label {...words} {...{ x, y }} weight={640} size={16} color="var(--fault)" />}
      </g>
    )
  })
}

/** A session is drawn once a znode depends on it. */
function Clients({ view, layout, room }: { view: ZooView; layout: ZnodesLayout; room: Room }) {
  const hasNumbers = useShows('numbers', false)
  const hasEvents = useShows('events', false)
  const { clientSize: size, clientStep: step, hasBubbles } = layout
  const { speechOf, speakerOf } = useSpeeches(wordingOf(hasBubbles && step <= 340 ? 17 : 23))
  const speaker = speakerOf(view.clients)
  const within = { x: 4, y: 0, width: room.width - 8, height: room.height }
  return view.clients.map((client) => {
    const { id, session } = client
    const spot = layout.spots.get(id)
    if (spot === undefined) return null
    const speech = speechOf(client)
    const said = speech && (hasBubbles || client === speaker) ? { ...linesOf(speech), color: speech.color } : null
    const events = { title: '“It has changed”', text: `I got ${plural(client.events, 'event')}`, color: colorOf(id) }
    const seen = client.seen === 0 ? 'I have seen no write' : `I have seen write ${counterOf(client.seen)}`
    const numbered = hasNumbers && (said || hasBubbles) ? { ...said, text: seen } : said
    const words = hasEvents && client.events > 0 ? events : !hasBubbles && hasEvents ? null : numbered
    const mouth = { x: spot.x + size * 0.26, y: spot.y - size * 0.26 }
    const place = hasBubbles
      ? ({ to: mouth, side: 'right', shift: size * 0.14, size: step > 340 ? 18 : 14 } as const)
      : { to: { x: spot.x, y: spot.y - size / 2 }, size: 14, tail: 7 }
    return (
      <g key={id}>
        <Visitor {...{ client, size }} mood={speech?.mood ?? 'calm'} room={Math.min(step - 6, 2 * spot.x, 170)} />
        {view.rows.some(({ owner }) => owner === id) && (
          <SessionClock x={spot.x - size * 0.2 - 16} y={spot.y} r={13} client={id} session={session} words={0} />
        )}
        {words && <Bubble {...words} {...place} within={within} maxWidth={hasBubbles ? step - size * 0.7 : 320} />}
      </g>
    )
  })
}
