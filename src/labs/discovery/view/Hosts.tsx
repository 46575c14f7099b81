import type { ProcessId } from '../../../kit/index.ts'
import {
  arcOver,
  type Box,
  Indoors,
  inset,
  Label,
  type LabProps,
  type LookOf,
  Machine,
  memoByValue,
  pathOf,
  type Point,
  type Room,
  row,
  Scene,
  Server,
  Stroke,
  useLayout,
} from '../../../ui/index.ts'
import { isRemote } from '../protocol/hosts/dhcp.ts'
import { hostsOf } from '../protocol/hosts/host.ts'
import { CLUSTER_SIZE } from '../protocol/hosts/token.ts'
import type { DiscoveryView, HostView } from '../view-model/view-types.ts'
import { HELPER } from './street/routes.ts'

const SERVERS: Record<ProcessId, string> = {
  token: 'Discovery service',
  dhcp: 'DHCP server',
  rogue: 'Rogue server',
  zone: 'DNS zone',
}
const KINDS: Record<string, string> = { e: 'etcd server', h: 'Machine', p: 'Publisher' }
const GOOD = ['member', 'ready']
const BAD = ['misled', 'refused', 'empty']

const colorOf = (id: ProcessId): string => (id === 'rogue' ? 'var(--orange)' : id in SERVERS ? HELPER : 'var(--blue)')
const look: LookOf = ({ payload, from }) => ({ text: payload ?? undefined, color: colorOf(from) })
const least = (narrow: boolean) => (narrow ? { width: 350, height: 400 } : { width: 800, height: 290 })

/** One row, or on a phone the servers above the others. A remote host stands behind a wall. */
function layOut({ width, height, narrow }: Room, ids: readonly ProcessId[]) {
  const size = Math.round(narrow ? 62 : Math.min(110, height * 0.28))
  const lines = narrow ? [ids.filter((id) => id in SERVERS), ids.filter((id) => !(id in SERVERS))] : [ids]
  const floor = height - (narrow ? 104 : Math.max(96, height * 0.28))
  const spots = new Map<ProcessId, Point & { r: number; cell: Box }>()
  for (const [n, line] of lines.entries())
    for (const [i, cell] of row({ x: 6, y: 0, width: width - 12, height }, line.length, 280).entries()) {
      const y = n < lines.length - 1 ? 30 + size / 2 : floor - size / 2 + 8
      spots.set(line[i] ?? '', { x: cell.x + cell.width / 2, y, r: size / 2, cell })
    }
  const route = (from: ProcessId, to: ProcessId) => {
    const a = spots.get(from)
    const b = spots.get(to)
    if (a === undefined || b === undefined || a.y !== b.y) return undefined
    const rise = Math.min(a.y - size - 8, Math.abs(a.x - b.x) / 5)
    return arcOver({ x: a.x, y: a.y - size * 0.7 }, { x: b.x, y: b.y - size * 0.7 }, rise)
  }
  return { spots, route, size, floor, wall: spots.get(ids.find(isRemote) ?? '')?.cell ?? null }
}

/** The demonstrations: the discovery token, DHCP, and two publishers. */
export function Hosts(props: LabProps<DiscoveryView>) {
  const { demo, hosts } = props.view
  const layout = useLayout(layOut, hostsOf(demo))
  return (
    <Scene
      {...props}
      {...{ layout, least }}
      label="The hosts of the demonstration"
      message={look}
      under={(laid, room) => <Backdrop {...laid} {...{ room, hosts }} />}
    >
      {({ spots, size }) =>
        hosts.map((host) => (
          <Host key={host.id} {...{ host, size }} width={(spots.get(host.id)?.cell.width ?? 0) - 8} />
        ))
      }
    </Scene>
  )
}

type BackdropProps = ReturnType<typeof layOut> & { room: Room; hosts: readonly HostView[] }

/** The room, and a link to each host from the server that has answered it. */
function Backdrop({ room, hosts, floor, wall, route, size }: BackdropProps) {
  const top = room.narrow ? floor - 120 : 0
  const sign = { text: ['Another zone: no broadcast leaves it', 'Another zone'], lines: 2, weight: 640 }
  return (
    <>
      <Indoors {...room} floor={floor} wall="wall-cool" panels={size * 0.7} />
      {wall && <rect x={wall.x - 5} y={top} width={10} height={floor - top} fill="var(--scene-wood)" />}
      {wall && <Label {...sign} box={inset(wall, 10)} y={floor - size * 1.6 - 8} />}
      {hosts.map(({ id, given, stage }) => {
        const from = given?.from ?? (stage === 'member' ? 'token' : '')
        const wire = route(from, id)
        return wire && <Stroke key={id} d={pathOf(wire)} color={colorOf(from)} opacity={0.4} />
      })}
    </>
  )
}

/** What a host knows, in two short lines. */
function linesOf({ id, stage, members, given }: HostView): string[] {
  if (stage === 'down') return ['switched off']
  if (id === 'token') return [`${members.length} of ${CLUSTER_SIZE} enrolled`, members.join(', ')]
  if (id === 'dhcp') return ['correct settings', 'answers in 0.5 s']
  if (id === 'rogue') return ['wrong settings', 'answers at once']
  if (given !== null) return [given.address, stage === 'ready' ? 'right registry' : 'false registry']
  if (id.startsWith('h'))
    return ['no address', { new: 'not started', asking: 'broadcasting' }[stage] ?? 'took an offer']
  if (!id.startsWith('e')) return [stage]
  if (stage === 'refused') return ['refused', 'cluster full']
  if (stage === 'member') return ['member', `with ${members.filter((one) => one !== id).join(', ')}`]
  return stage === 'waiting' ? ['enrolled', `waits for ${CLUSTER_SIZE - members.length}`] : ['has a token', 'no peers']
}

const Host = memoByValue(function Host({ host, size, width }: { host: HostView; size: number; width: number }) {
  const { id, stage } = host
  const name = SERVERS[id] ?? KINDS[id.charAt(0)] ?? id
  const lines = linesOf(host)
  const isGood = GOOD.includes(stage)
  const isBad = BAD.includes(stage)
  const face = isGood ? 'happy' : isBad ? 'worried' : stage === 'asking' ? 'calling' : 'calm'
  const look = (isGood || isBad) && { weight: 640, color: isBad ? 'var(--fault)' : 'var(--ok)' }
  return (
    <Server id={id} label={`${name} ${id}: ${lines.join(', ')}`}>
      <Machine {...{ size, face }} color={colorOf(id)} text={id} />
      <Label text={name} y={size / 2 + 20} width={width} size={20} weight={700} />
      {lines.map((line, i) => (
        <Label key={line} text={line} y={size / 2 + 43 + 20 * i} width={width} size={16} {...look} />
      ))}
    </Server>
  )
})
