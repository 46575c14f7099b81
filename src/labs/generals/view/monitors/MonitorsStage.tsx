import { useCallback } from 'react'
import { listOf } from '../../../../kit/text.ts'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { Mark } from '../../../../ui/stage/Mark.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import type { GeneralsView, WallView } from '../../view-model/view-types.ts'
import { describe, personOf } from '../describe.ts'
import { Monitor, Rack, type Tiles } from './Equipment.tsx'
import { type MonitorsPlan, planMonitors, routeOf, type Site } from './plan.ts'
import { Building, Cable, Valley } from './Sites.tsx'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 800, height: 340 })
const noIsland = () => null

/** Each monitor's screen shows what it believes. The racks below show what is true. */
export function MonitorsStage(props: LabProps<GeneralsView> & { wall: WallView }) {
  const { view, wall, world, dispatch } = props
  const isSnapped = isCableCut(wall, world)
  const look = useCallback<LookOf>((flight, plan) => lookOf(flight, plan as MonitorsPlan, isSnapped), [isSnapped])
  const isDown = (id: string) => personOf(view, id)?.status === 'down'
  const tilesOf = (monitor: string): Tiles =>
    wall.machines.map(({ id, verdicts }) => ({ id, verdict: verdicts[wall.monitors.indexOf(monitor)] ?? 'unclear' }))
  return (
    <Scene
      {...props}
      label="Two datacentres with their monitors and servers"
      className="generals generals-sites"
      plan={planMonitors}
      least={least}
      message={look}
      island={noIsland}
      cuts={isSnapped ? 'own' : 'drawn'}
      under={(plan) => (
        <>
          <Valley plan={plan} />
          {plan.sites.map((site) => (
            <Building key={site.name} {...{ plan, site }} isDark={[...site.monitors, ...site.machines].every(isDown)} />
          ))}
          <Cable plan={plan} isSnapped={isSnapped} />
        </>
      )}
    >
      {(plan) => (
        <>
          {view.people.map(({ id, status, traitor }) => {
            const { width = 0, height = 0 } = plan.spots.get(id) ?? {}
            const common = { id, status, traitor, width, height, label: describe(view, id) }
            if (wall.monitors.includes(id)) return <Monitor key={id} {...common} tiles={tilesOf(id)} />
            return <Rack key={id} {...common} />
          })}
          {plan.sites.map((site) => {
            const [id = ''] = site.monitors
            return <Operator key={id} site={site} roof={plan.roof} tiles={isDown(id) ? null : tilesOf(id)} />
          })}
          {isSnapped && <Repair plan={plan} onPress={() => dispatch({ type: 'mend', links: world.cuts })} />}
        </>
      )}
    </Scene>
  )
}

/** A report that crosses the cable says who sent it. One within a building is a dot. */
function lookOf(
  { from, to, type, payload, arrivesAt, endsAt }: Parameters<LookOf>[0],
  plan: MonitorsPlan,
  isCut: boolean,
) {
  const isLocal = plan.sites.some(({ monitors, machines }) =>
    [from, to].every((id) => monitors.concat(machines).includes(id)),
  )
  return {
    text: payload ?? (isLocal || type === 'Heard' || plan.size < 0.5 ? undefined : `${from} is up`),
    hollow: type === 'Heard',
    route: routeOf(plan, from, to, isCut && endsAt < arrivesAt) ?? undefined,
  }
}

/** Whether the cuts are exactly those between the two datacentres. */
function isCableCut({ monitors, machines }: WallView, { cuts }: WorldView): boolean {
  const west = new Set([monitors[0], ...machines.filter(({ zone }) => zone === 'west').map(({ id }) => id)])
  const east = monitors.length + machines.length - west.size
  return cuts.length === 2 * west.size * east && cuts.every(({ from, to }) => west.has(from) !== west.has(to))
}

/** Reads out the first screen of a building. `tiles` is null if that monitor has crashed. */
const Operator = memoByValue(function Operator({
  site,
  roof,
  tiles,
}: {
  site: Site
  roof: number
  tiles: Tiles | null
}) {
  const { room } = useScene()
  const { operator, box, side } = site
  if (tiles === null) return null
  const named = (verdict: string) => tiles.filter((one) => one.verdict === verdict).map(({ id }) => id)
  const [down, unclear] = [named('down'), named('unclear')]
  const isWell = down.length + unclear.length === 0
  const list = (ids: string[]) => (ids.length > 2 ? `${ids.length} servers` : listOf(ids))
  const text =
    down.length > 0
      ? `${list(down)} ${down.length > 1 ? 'are' : 'is'} down!`
      : isWell
        ? 'All servers are up.'
        : `Is ${unclear[0]} up or down?`
  return (
    <>
      {operator !== null && (
        <Person
          {...operator}
          hue={7}
          hair={side + 2}
          facing={side < 0 ? 'left' : 'right'}
          mood={isWell ? 'happy' : 'worried'}
        />
      )}
      {room.narrow && <Bubble to={{ x: box.x + box.width / 2, y: box.y - roof - 4 }} text={text} size={14} />}
      {operator !== null && (
        <Bubble
          to={{ x: operator.x - side * operator.size * 0.24, y: operator.y - operator.size * 0.8 }}
          side={side < 0 ? 'right' : 'left'}
          shift={-operator.size * 0.08}
          text={text.replace(/ (are|is|up or)/, '\n$1')}
          size={room.width > 1300 ? 20 : room.width > 1000 ? 15 : 14}
        />
      )}
    </>
  )
})

function Repair({ plan: { sites, ground }, onPress }: { plan: MonitorsPlan; onPress(): void }) {
  const { width, narrow } = useScene().room
  return (
    <Mark
      id="cable"
      className="cut-label"
      label="Heal the cut between West and East"
      at={{ x: width / 2, y: narrow ? ground + 22 : (sites[0]?.pole.y ?? 0) - 4 }}
      onPress={onPress}
    >
      <title>Heal the cut</title>
      <rect x={-54} y={-17} width={108} height={34} rx={17} />
      <text y={6} style={{ fontSize: 18 }}>
        cable cut
      </text>
    </Mark>
  )
}
