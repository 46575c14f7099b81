import { type Flying, formatDuration, sidesOf, type WorldView } from '../../../../kit/index.ts'
import { type LabProps, type Look, Mark, Pill, Scene, useLayout } from '../../../../ui/index.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import type { GeneralsView, PersonView, WallView } from '../../view-model/view-types.ts'
import { cutCable } from '../../view-model/cut-cable.ts'
import { describe } from '../../view-model/describe.ts'
import { colorOf, Device } from './Equipment.tsx'
import { Hourglasses } from './Hourglasses.tsx'
import { type MonitorsLayout, layOutMonitors, routeOf } from './layout.ts'
import { Remarks } from './Remarks.tsx'
import { Boat, Cable, Coast } from './Sites.tsx'

type Props = LabProps<GeneralsView> & { wall: WallView }

const HEART = 'M0 13C-20 0 -15 -13 -6.5 -13Q-2 -13 0 -8Q2 -13 6.5 -13C15 -13 20 0 0 13z'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 800, height: 340 })
const isWell = ({ status, traitor }: PersonView) => status === 'up' && traitor === null

/** Each monitor's hourglasses show what it believes. The servers themselves show what is true. */
export function MonitorsStage(props: Props) {
  const { view, wall, world } = props
  const isSnapped = isCableCut(wall, world)
  const look = ({ from, to, type, payload, arrivesAt, endsAt }: Flying, layout: MonitorsLayout): Look => ({
    text: payload ?? undefined,
    hollow: type === 'Heard',
    ...(type === 'Report' && !payload && { icon: HEART, color: colorOf(from) }),
    route: routeOf(layout, from, to, isSnapped && endsAt < arrivesAt) ?? undefined,
  })
  const layOut = useLayout(layOutMonitors, sidesOf(world))
  const { freshness } = world.config as GeneralsConfig
  const isCalm = !isSnapped && view.people.every(isWell)
  const isInviting = isCalm && !props.playing && props.at > freshness
  return (
    <Scene
      {...props}
      label="Two datacentres with their monitors and servers"
      className="generals generals-sites"
      layout={layOut}
      least={least}
      message={look}
      island="none"
      under={(layout) => (
        <>
          <Coast layout={layout} />
          <Cable layout={layout} isSnapped={isSnapped} />
        </>
      )}
    >
      {(layout) => (
        <>
          <Equipment {...props} layout={layout} />
          <Remarks
            {...{ view, wall, layout, isSnapped }}
            timeout={formatDuration(freshness)}
            isNew={isCalm && props.at < freshness}
          />
          {!layout.narrow && <Anchor {...props} {...{ layout, isSnapped, isInviting }} />}
        </>
      )}
    </Scene>
  )
}

function Equipment({ view, wall, world, layout }: Props & { layout: MonitorsLayout }) {
  const timeout = (world.config as GeneralsConfig).freshness
  return view.people.map(({ id, role, status, traitor }) => {
    const { x = 0, y = 0, height: size = 0 } = layout.spots.get(id) ?? {}
    const table = layout.tables.get(id)
    const place = wall.monitors.indexOf(id)
    const floor = y + size / 2
    const beliefs = wall.machines.map((one) => ({ id: one.id, verdict: one.verdicts[place] ?? 'unclear' }))
    const isWorried = table !== undefined && beliefs.some(({ verdict }) => verdict !== 'up')

    return (
      <g key={id}>
        {table !== undefined && (
          <Hourglasses monitor={id} {...{ table, floor, timeout, beliefs }} isOff={status === 'down'} />
        )}
        <Device
          {...{ id, role, status, traitor, size, isWorried }}
          noteSide={wall.machines.length === 2 ? Math.sign(x - layout.width / 2) : 0}
          label={describe(view, id)}
        />
      </g>
    )
  })
}

/** Whether the cuts are exactly those between the two datacentres. */
function isCableCut({ monitors, machines }: WallView, { cuts }: WorldView): boolean {
  const west = new Set([monitors[0], ...machines.filter(({ zone }) => zone === 'west').map(({ id }) => id)])
  const east = monitors.length + machines.length - west.size
  return cuts.length === 2 * west.size * east && cuts.every(({ from, to }) => west.has(from) !== west.has(to))
}

/** The boat, whose anchor cuts the cable. */
function Anchor(props: Props & { layout: MonitorsLayout; isSnapped: boolean; isInviting: boolean }) {
  const { view, world, dispatch, layout, isSnapped, isInviting } = props
  const label = isSnapped ? 'Raise the anchor' : 'Drop the anchor'
  return (
    <Mark
      id="boat"
      className="before-walls"
      label={label}
      at={{ x: layout.width / 2, y: layout.ground - 6 * layout.size }}
      onPress={() => dispatch(isSnapped ? { type: 'mend', links: world.cuts } : cutCable(view))}
    >
      <title>{label}</title>
      <Boat layout={layout} isAnchored={isSnapped} />
      {isInviting && <Pill y={-54 * layout.size - 24} text="Drop the anchor" color="var(--accent)" hollow />}
    </Mark>
  )
}
