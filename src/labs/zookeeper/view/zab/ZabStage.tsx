import type { Flying } from '../../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { inset, middleOf, type Plan, ringIn, type Room, split } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Card, Person, StatusBadge, Wire } from '../../../../ui/stage/scene/shapes.tsx'
import { hueColor } from '../../../../ui/hue.ts'
import type { ZooView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { clientOf, lookOf, ServerDisc } from '../marks.tsx'
import { Logs } from './Logs.tsx'

interface ZabPlan extends Plan {
  logs: Box
  radius: number
}

/** Colours stand for epochs here, so clients have none. */
const INK = 'var(--ink)'
const message = (flight: Flying) =>
  clientOf(flight) === undefined ? lookOf(flight) : { ...lookOf(flight), color: INK, ink: 'var(--panel)' }

const least = (narrow: boolean) => (narrow ? { width: 340, height: 440 } : { width: 760, height: 340 })

/** The first client of each server stands outside the ring, beside it. */
function plan(room: Room, processes: readonly Standing[]): ZabPlan {
  const servers = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const { main, aside } = split(room, 0.47, servers.length > 5 ? 0.56 : servers.length > 3 ? 0.5 : 0.42)
  const radius = Math.min(room.narrow ? 40 : 56, Math.min(main.width * 0.8, main.height) / (4.2 + servers.length * 0.6))
  const gap = room.narrow ? 44 : Math.min(130, main.width * 0.16)
  const ring = inset(main, gap + 16, room.narrow ? 16 : 34)
  const spots = ringIn(ring, servers, radius, 1.5)
  for (const id of servers) {
    const [client, home] = [processes.find(({ beside }) => beside === id), spots.get(id)]
    if (client === undefined || home === undefined) continue
    const side = home.x > middleOf(ring).x + 1 ? 1 : -1
    const reach = Math.abs(home.x - middleOf(ring).x) < 1 ? gap * 1.9 : gap - 6
    spots.set(client.id, { x: home.x + side * (radius + reach), y: home.y, r: room.narrow ? 14 : 22 })
  }
  const height = Math.min(aside.height, 160 + servers.length * 104)
  return { spots, area: main, radius, logs: { ...aside, y: aside.y + (aside.height - height) / 2, height } }
}

export function ZabStage(props: LabProps<ZooView>) {
  const { view } = props
  const under = ({ logs }: ZabPlan) => (
    <>
      <Card {...logs} />
      {view.servers.map(
        ({ id, role, leader, phase, epoch }) =>
          (role === 'follower' || role === 'observer') &&
          leader !== null && (
            <Wire
              key={id}
              from={leader}
              to={id}
              color={hueColor(phase === 'broadcast' ? epoch : null)}
              dashed={phase !== 'broadcast'}
            />
          ),
      )}
      {view.clients.map(
        ({ id, server, phase }) =>
          server !== null && phase === 'connected' && <Wire key={id} from={id} to={server} color={INK} />,
      )}
    </>
  )
  return (
    <Scene {...props} label="The ensemble and its logs" plan={plan} message={message} least={least} under={under}>
      {(laid, { narrow }) => (
        <>
          {view.servers.map((server) => (
            <ServerDisc key={server.id} server={server} r={laid.radius} colored />
          ))}
          {view.clients.map(({ id, status }) => (
            <Server key={id} id={id} label={describe(view, id)} status={status}>
              <Person size={narrow ? 0.7 : 1.1} color={INK} />
              <StatusBadge status={status} x={14} y={-14} r={8} />
              <text className="name mid" y={narrow ? 29 : 42} style={{ fill: INK, fontSize: narrow ? 14 : 20 }}>
                {id}
              </text>
            </Server>
          ))}
          <Logs servers={view.servers} box={laid.logs} />
        </>
      )}
    </Scene>
  )
}
