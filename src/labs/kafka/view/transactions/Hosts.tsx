import { plural, sidesOf } from '../../../../kit/index.ts'
import { Label, Machine, Server, Wall } from '../../../../ui/index.ts'
import { TXNS } from '../../protocol/cluster.ts'
import { partitionName, spell } from '../../view-model/names.ts'
import type { PartitionView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import type { Shown } from '../parts/Clients.tsx'
import { Timeout } from '../parts/Timeout.tsx'
import { hostPitch } from './transaction-layout.ts'

type Props = Shown & { logs: readonly PartitionView[] }

/** The servers as robots, each with the logs that it leads. */
export function Hosts({ view, world, layout, logs }: Props) {
  const servers = [...view.controller.brokers, view.controller]
  return servers.map(({ id, status }) => {
    const spot = layout.spots.get(id)
    if (spot === undefined || !('r' in spot)) return null
    const led = logs.filter(({ leader }) => leader === id)
    const isController = id === view.controller.id
    const color = led.some((log) => log.id === TXNS) ? 'var(--violet)' : 'var(--blue)'
    const roles = isController ? ['elects leaders'] : rolesOf(led)
    const words = {
      x: spot.x + spot.r + 24,
      width: hostPitch(layout.width, servers.length) - 82,
      anchor: 'start',
    } as const
    const state =
      status === 'up' ? { text: roles } : { text: status === 'down' ? 'crashed' : status, color: 'var(--fault)' }
    return (
      <g key={id}>
        <Server id={id} label={describe(view, world, id)}>
          <Machine color={color} size={spot.r * 1.8} />
        </Server>
        <Label {...words} text={spell(id, view)} y={spot.y - 9} size={17} weight={680} />
        <Label {...words} {...state} y={spot.y + 13} size={14} />
        <Timeout view={view} of={id} timer="fence" x={words.x + 94} y={spot.y - 12} />
      </g>
    )
  })
}

function rolesOf(led: readonly PartitionView[]): string[] {
  if (led.length === 0) return ['leads nothing']
  const names = led.map(({ id }) => (id === TXNS ? 'Coordinator' : partitionName(id)))
  return [names.join(', '), `leads ${plural(led.length, 'log')}`]
}

/** A wall between neighbours on different sides of a cut. A rack is on the side of its leader. */
export function Walls({ world, layout, logs }: Props) {
  const { parties, racks, narrow, ground } = layout
  const sides = sidesOf(world)
  if (narrow || parties.size > 2) return null
  const row = [
    ...racks.map(({ box }, i) => ({ box, host: logs[i]?.leader })),
    ...[...parties].map(([id, box]) => ({ box, host: world.processes.find((one) => one.id === id)?.beside })),
  ]
    .map(({ box, host }) => ({ ...box, side: sides.findIndex((ids) => ids.includes(host ?? '')) }))
    .toSorted((a, b) => a.x - b.x)
  return row.map((left, i) => {
    const right = row[i + 1]
    if (right === undefined || right.side === left.side || Math.min(left.side, right.side) < 0) return null
    const x = (left.x + left.width + right.x) / 2
    const top = { x, y: left.y }
    return <Wall key={x} line={[top, { x, y: ground + 8 }]} />
  })
}
