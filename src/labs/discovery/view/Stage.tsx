import { useCallback } from 'react'
import type { ProcessId, Status } from '../../../kernel/types.ts'
import type { LabProps } from '../../../ui/lab-view.ts'
import type { LookOf } from '../../../ui/stage/scene/message-marks.ts'
import { inset, pathOf, ringIn, type Room, type Standing } from '../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../ui/stage/scene/Server.tsx'
import { Card, Crown, Disc } from '../../../ui/stage/scene/shapes.tsx'
import { HOSTS, isRemote } from '../protocol/hosts.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'
import { type DiscoveryPlan, layOut, lineY, type Sheet } from './layout.ts'
import { Book, Chip, Rack, slotOf } from './marks.tsx'

type Props = LabProps<DiscoveryView>

const SOURCES = {
  hardcoded: ['Source code', 'fixed at the release'],
  configured: ['Inventory', 'copied into each file'],
  balancer: ['', ''],
  dns: ['DNS', 'foo.service.consul'],
  watch: ['Registry', 'the catalogue of foo'],
} as const

const look: LookOf = ({ type, payload }) => {
  if (type === 'Waiting' || (type === 'Query' && payload === null)) return null
  if (type === 'Reply') return payload ? { text: payload, color: 'var(--bad)' } : { hollow: true }
  return payload ? { text: payload } : null
}

export function Stage(props: Props) {
  const { lookup, demo, callers, balancers, instances } = props.view
  const plan = useCallback((room: Room, processes: readonly Standing[]) => layOut(lookup, room, processes), [lookup])
  if (demo !== 'none') return <Hosts {...props} />
  const least = (narrow: boolean) =>
    narrow
      ? {
          width: Math.max(360, callers.length * 180, instances.length * 116),
          height: Math.max(440, 230 + 70 * instances.length),
        }
      : { width: 860, height: Math.max(360, callers.length * (96 + 26 * instances.length), instances.length * 92) }
  return (
    <Scene
      {...props}
      label="Callers, their addresses and the instances of foo"
      plan={plan}
      message={look}
      least={least}
      under={(laid) => <Source view={props.view} plan={laid} />}
    >
      {(laid) => (
        <>
          {[...callers, ...balancers].map((book) => {
            const sheet = laid.books.get(book.id)
            return sheet && <Book key={book.id} book={book} sheet={sheet} />
          })}
          {instances.map((instance) => {
            const spot = laid.spots.get(instance.id)
            return (
              spot &&
              'width' in spot && <Rack key={instance.id} instance={instance} size={spot.width} narrow={laid.narrow} />
            )
          })}
          {instances
            .flatMap(({ agent }) => agent ?? [])
            .map(({ id, status, check }) => (
              <Small
                key={id}
                id={id}
                status={status}
                label={`${id}, agent; its check is ${check ?? 'unknown'}`}
                color={check === 'critical' ? 'var(--bad)' : 'var(--grey)'}
              />
            ))}
          {props.view.servers.map(({ id, status, leads }) => (
            <Small
              key={id}
              id={id}
              status={status}
              label={`${id}, registry ${leads ? 'leader' : 'server'}`}
              color="var(--grey)"
              leads={leads}
            />
          ))}
        </>
      )}
    </Scene>
  )
}

function Small({
  id,
  status,
  label,
  color,
  leads = false,
}: {
  id: ProcessId
  status: Status
  label: string
  color: string
  leads?: boolean
}) {
  return (
    <Server id={id} status={status} label={label}>
      <Disc r={16} name={id} color={color} status={status} />
      {leads && <Crown y={-16} size={0.42} color="var(--gold)" />}
    </Server>
  )
}

function chipIn(sheet: Sheet, slot: number, narrow: boolean) {
  const width = narrow ? (sheet.width - 36) / 3 : sheet.width - 44
  const x = narrow ? 10 + (slot % 3) * (width + 8) : 22
  return { x, y: lineY(sheet, narrow ? Math.floor(slot / 3) : slot), width, height: sheet.pitch * 0.8 }
}

/** Where the callers' addresses come from. */
function Source({ view, plan: { source, copies, narrow } }: { view: DiscoveryView; plan: DiscoveryPlan }) {
  if (source === null) return null
  const [name, note] = SOURCES[view.lookup]
  const isRoomy = source.head > 42
  return (
    <>
      <path
        className="sd-copy"
        data-once={view.lookup === 'hardcoded' || undefined}
        d={copies.map((route) => pathOf(route)).join('')}
      />
      <g transform={`translate(${source.x} ${source.y})`}>
        <Card x={0} y={0} width={source.width} height={source.height} />
        <text className={isRoomy ? 'name' : 'title'} x={narrow ? 12 : 22} y={isRoomy ? 38 : 28}>
          {name}
        </text>
        <text className={isRoomy ? 'note' : 'note end'} x={isRoomy ? 22 : source.width - 12} y={isRoomy ? 61 : 28}>
          {isRoomy || narrow ? note : ''}
        </text>
        {view.source.map(({ address, status }) => (
          <Chip
            key={address}
            address={address}
            gone={status === 'critical'}
            {...chipIn(source, slotOf(address), narrow)}
          />
        ))}
      </g>
    </>
  )
}

const HOST_COLORS: Record<string, string> = {
  member: 'green',
  ready: 'green',
  misled: 'bad',
  refused: 'bad',
  empty: 'bad',
}

/** The demonstrations: hosts on a ring, and another zone beside it. */
function Hosts(props: Props) {
  const { demo, hosts } = props.view
  const plan = useCallback(
    ({ width, height, narrow }: Room) => {
      const [ids, r] = [HOSTS[demo], narrow ? 42 : 54]
      const share = ids.some(isRemote) ? 0.7 : 1
      const near = narrow ? { x: 0, y: 0, width, height: height * share } : { x: 0, y: 0, width: width * share, height }
      const far = inset(
        narrow
          ? { ...near, y: near.height, height: height - near.height }
          : { ...near, x: near.width, width: width - near.width },
        14,
      )
      const spots = ringIn(
        inset(near, 20),
        ids.filter((id) => !isRemote(id)),
        r,
        1.6,
      )
      for (const id of ids.filter(isRemote)) spots.set(id, { x: far.x + far.width / 2, y: far.y + far.height / 2, r })
      return { spots, far: share < 1 ? far : null }
    },
    [demo],
  )
  return (
    <Scene
      {...props}
      label="The hosts of the demonstration"
      plan={plan}
      message={({ payload }) => ({ text: payload ?? undefined })}
    >
      {({ far, spots }) => (
        <>
          {far && (
            <>
              <rect className="sd-copy" data-once {...far} rx={18} />
              <text className="note" x={far.x + 14} y={far.y + 24}>
                another zone
              </text>
            </>
          )}
          {hosts.map(({ id, status, stage }) => {
            const spot = spots.get(id)
            return (
              <Server key={id} id={id} status={status} label={`${id}, ${stage}`}>
                <Disc
                  r={spot && 'r' in spot ? spot.r : 42}
                  name={id}
                  sub={stage}
                  status={status}
                  color={`var(--${HOST_COLORS[stage] ?? 'blue'})`}
                />
              </Server>
            )
          })}
        </>
      )}
    </Scene>
  )
}
