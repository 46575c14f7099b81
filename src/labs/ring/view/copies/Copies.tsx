import { type Flying, plural, type ProcessId, seconds } from '../../../../kit/index.ts'
import { Label, type LabProps, type Room, Scene, StagePart, useLayout, useShows, Wire } from '../../../../ui/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { type Focus, focusOf, holdingOf, isBusy, type Sets, setsOf, updatedSince } from '../../view-model/focus.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { useFollowed } from '../selection.ts'
import { copyLookOf } from '../stage/messages.ts'
import { Connection, Customer, useIsThere } from './Customer.tsx'
import { type Cast, type CopiesLayout, layoutOf } from './layout.ts'
import { QuorumBoard } from './QuorumBoard.tsx'
import { Replica } from './Replica.tsx'
import { Cafe } from './Cafe.tsx'
import { Bands } from './Bands.tsx'
import { type Comparison, comparisonOf } from '../../view-model/vectors.ts'
import { VectorBoard } from './VectorBoard.tsx'

const leastFor = (servers: number) => (narrow: boolean) =>
  narrow ? { width: 340, height: 340 } : { width: servers > 3 ? 760 : 586, height: 310 }

/** A row of servers with their copies of one key, the servers written and read, and the clients. */
export function Copies(props: LabProps<RingLabView>) {
  const { view, world, at } = props
  const focus = focusOf(view, world, useFollowed(props)) ?? focusOf(view, world, view.keys[0]?.key ?? null)
  const keys = useShows('all-keys', false) ? view.keys.slice(0, 2) : null
  const comparison = focus && comparisonOf(focus.key)
  const cast = useCast(view, focus, comparison, (keys?.length ?? 0) > 1)
  const { hasClocks, hasReplies, versioning } = cast
  const message = (flight: Flying) => copyLookOf(flight, hasReplies, versioning)
  const layout = useLayout(layoutOf, cast)
  const sets = focus && setsOf(view, focus)
  const updated = focus === null ? [] : updatedSince(view, focus)
  const update = (world.config as RingConfig).readRepair ? 'repaired' : 'updated'
  const under = (laid: CopiesLayout, room: Room) => (
    <Shop layout={laid} room={room} sets={view.layout === 'ring' ? sets : null} {...{ view, world }} />
  )
  return (
    <Scene
      {...props}
      {...{ layout, under, message }}
      least={leastFor(view.servers.length)}
      label="The copies of a key"
      island="none"
      mostPills={isBusy(world) ? 0 : 8}
    >
      {(laid) => (
        <>
          {laid.vectors && <VectorBoard box={laid.vectors} comparison={comparison} of={focus?.key} />}
          {laid.board && (
            <StagePart name="settings">
              <QuorumBoard box={laid.board} view={view} dispatch={props.dispatch} />
            </StagePart>
          )}
          {view.servers
            .filter(({ id }) => laid.columns.has(id))
            .map((server) => (
              <Replica
                key={server.id}
                {...{ view, server, versioning }}
                layout={laid}
                keys={keys ?? (focus === null ? [] : [focus.key])}
                now={hasClocks ? at + server.clockError : null}
                isAsked={sets?.read.includes(server.id) ?? false}
                since={updated.includes(server.id) ? update : null}
              />
            ))}
          <StagePart name="clients">
            {view.clients.map((client) => (
              <Customer key={client.id} {...props} {...{ client }} layout={laid} />
            ))}
          </StagePart>
        </>
      )}
    </Scene>
  )
}

function useCast(view: RingLabView, focus: Focus | null, comparison: Comparison | null, hasAllKeys: boolean): Cast {
  const holdings = focus === null ? [] : view.servers.map(({ id }) => holdingOf(focus.key, id, view))
  const isSkewed = view.servers.some(
    ({ clockOffset, clockError }) => clockOffset !== 0 || Math.abs(clockError) >= seconds(1),
  )
  const hasClocks = useShows('clocks', isSkewed)
  const isRing = view.layout === 'ring'
  const hasVersions = useShows('versions', isRing)
  return {
    involved: involvedIn(view, focus),
    hasBoard: useShows('settings') && isRing,
    hasVectors: useShows('vectors', hasVersions && comparison !== null) && !view.lastWrite,
    versioning: hasVersions && !hasClocks ? (view.lastWrite ? 'stamps' : 'vectors') : null,
    hasClocks,
    hasClients: useShows('clients'),
    present: view.clients.filter(useIsThere()).map(({ id }) => id),
    isCentred: useShows('centred', false),
    hasReplies: useShows('replies'),
    lines: hasAllKeys || holdings.some(({ versions, dropped }) => versions.length > 1 || dropped !== null) ? 2 : 1,
  }
}

/** What lies behind the servers: the room, their links and the frames. */
function Shop(
  props: { layout: CopiesLayout; room: Room; sets: Sets | null } & Pick<LabProps<RingLabView>, 'view' | 'world'>,
) {
  const { layout, sets, view, world } = props
  const clients = useShows('clients') ? view.clients : []
  const { width, height } = props.room
  const { floor, hidden } = layout
  const corner = { x: width - 12, y: (layout.area?.y ?? 0) + 12, anchor: 'end' } as const
  const ids = [...layout.columns.keys()]
  const isAlone =
    ids.length === 1 &&
    !layout.board &&
    !layout.vectors &&
    new Set([...layout.stands.values()].map(({ x }) => x)).size === 1
  return (
    <>
      <Cafe {...{ width, height, floor }} margin={isAlone ? width / 2 - 190 : 0} hasAwning={!layout.vectors} />
      {ids.slice(1).map((id, i) => (
        <Wire key={id} from={ids[i] ?? ''} to={id} dashed />
      ))}
      {clients.map((client) => (
        <Connection key={client.id} {...{ client, layout, world }} />
      ))}
      <StagePart name="sets">{sets && <Bands {...{ layout, sets, world }} />}</StagePart>
      {hidden > 0 && (
        <Label text={`${plural(hidden, 'other server')} not shown`} {...corner} size={14} color="var(--dim)" />
      )}
    </>
  )
}

const MOST_INVOLVED = 9

/** The owners, then the servers that keep a hint or have answered. */
function involvedIn(view: RingLabView, focus: Focus | null): ProcessId[] {
  if (focus === null) return []
  const { written, read } = setsOf(view, focus)
  const keepers = view.servers.filter(({ id }) => holdingOf(focus.key, id, view).hints.length > 0).map(({ id }) => id)
  return [...new Set([...focus.key.owners, ...keepers, ...written, ...read])].slice(0, MOST_INVOLVED).toSorted()
}
