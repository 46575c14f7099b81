import { useCallback } from 'react'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Mark } from '../../../../ui/stage/Mark.tsx'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import type { GeneralsConfig } from '../../protocol/config.ts'
import type { GeneralsView, WallView } from '../../view-model/view-types.ts'
import { describe, personOf } from '../describe.ts'
import { Doubt } from './Doubt.tsx'
import { colorOf, Monitor, Rack } from './Equipment.tsx'
import { type MonitorsPlan, planMonitors, routeOf } from './plan.ts'
import { Building, Cable, Valley } from './Sites.tsx'

type Props = LabProps<GeneralsView> & { wall: WallView }

const HEART = 'M0 10C-15 0 -11 -10 -5 -10Q-1.5 -10 0 -6Q1.5 -10 5 -10C11 -10 15 0 0 10z'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 800, height: 340 })
const noIsland = () => null

/** Each monitor's screen shows what it believes. The racks below show what is true. */
export function MonitorsStage(props: Props) {
  const { view, wall, world } = props
  const isSnapped = isCableCut(wall, world)
  const look = useCallback<LookOf>(
    ({ from, to, type, payload, arrivesAt, endsAt }, plan) => ({
      text: payload ?? undefined,
      hollow: type === 'Heard',
      icon: type === 'Report' && !payload ? HEART : undefined,
      color: type === 'Report' && !payload ? colorOf(from) : undefined,
      route: routeOf(plan as MonitorsPlan, from, to, isSnapped && endsAt < arrivesAt) ?? undefined,
    }),
    [isSnapped],
  )
  const isDown = (id: string) => personOf(view, id)?.status === 'down'
  return (
    <Scene
      {...props}
      label="Two datacentres with their monitors and servers"
      className="generals generals-amber generals-sites"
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
          <Equipment {...props} plan={plan} />
          <Between {...props} plan={plan} isSnapped={isSnapped} />
        </>
      )}
    </Scene>
  )
}

function Equipment({ view, wall, world, plan }: Props & { plan: MonitorsPlan }) {
  return view.people.map(({ id, status, traitor }) => {
    const { width = 0, height = 0 } = plan.spots.get(id) ?? {}
    const common = { id, status, traitor, width, height, label: describe(view, id) }
    if (!wall.monitors.includes(id)) return <Rack key={id} {...common} />
    const place = wall.monitors.indexOf(id)
    const tiles = wall.machines.map((one) => ({ id: one.id, verdict: one.verdicts[place] ?? 'unclear' }))
    return <Monitor key={id} {...common} tiles={tiles} timeout={(world.config as GeneralsConfig).freshness} />
  })
}

/** Whether the cuts are exactly those between the two datacentres. */
function isCableCut({ monitors, machines }: WallView, { cuts }: WorldView): boolean {
  const west = new Set([monitors[0], ...machines.filter(({ zone }) => zone === 'west').map(({ id }) => id)])
  const east = monitors.length + machines.length - west.size
  return cuts.length === 2 * west.size * east && cuts.every(({ from, to }) => west.has(from) !== west.has(to))
}

/** The words between the buildings: what crosses the cable, or that it is cut, and the West's doubt. */
function Between({ wall, world, dispatch, plan, isSnapped }: Props & { plan: MonitorsPlan; isSnapped: boolean }) {
  const { width, narrow } = useScene().room
  const [id = ''] = wall.monitors
  const [screen, poleY] = [plan.spots.get(id), plan.sites[0]?.pole.y ?? 0]
  const isFooled =
    isSnapped && wall.machines.every(({ up, zone, verdicts }) => up && verdicts[zone === 'east' ? 0 : 1] === 'down')
  return (
    <>
      {screen !== undefined && isFooled && <Doubt {...{ screen, id }} />}
      {!isSnapped && !narrow && (
        <text className="mid" x={width / 2} y={poleY - 22 * plan.size} style={{ fontSize: plan.size > 0.85 ? 18 : 14 }}>
          Each heart says “I am up”
        </text>
      )}
      {isSnapped && (
        <Mark
          id="cable"
          className="cut-label"
          label="Heal the cut between West and East"
          at={{ x: width / 2, y: narrow ? plan.ground + 20 : poleY + 6 }}
          onPress={() => dispatch({ type: 'mend', links: world.cuts })}
        >
          <title>Heal the cut</title>
          <rect x={-54} y={-17} width={108} height={34} rx={17} />
          <text y={6} style={{ fontSize: 18 }}>
            cable cut
          </text>
        </Mark>
      )}
    </>
  )
}
