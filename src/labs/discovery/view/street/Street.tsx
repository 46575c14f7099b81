import { memo } from 'react'
import {
  Cloud,
  Label,
  type LabProps,
  onDemand,
  Outdoors,
  pathOf,
  Scene,
  StagePart,
  Stroke,
  Tree,
  useInputs,
  useIsFreePlay,
  useLayout,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import { generationAt } from '../../protocol/rules.ts'
import { quorate } from '../../view-model/reach.ts'
import type { DiscoveryView } from '../../view-model/view-types.ts'
import { Booths, Source, Verdict } from './Booths.tsx'
import { Houses } from './Houses.tsx'
import type { Drawn, StreetLayout } from './places.ts'
import { type Cast, leastRoom, layoutOf } from './layout.ts'
import { Roads } from './Roads.tsx'
import { HELPER, looksFor } from './routes.ts'
import { Rules, Tries } from './Rules.tsx'

const Strip = onDemand(async () => (await import('./Strip.tsx')).Strip)

const noIsland = () => null

/** The callers with their lists, whoever tells them the addresses, and a house for each address. */
export function Street(props: LabProps<DiscoveryView>) {
  const { view, at, world, dispatch } = props
  const cast = useCast(view, world.cuts.length > 0)
  const hasProbes = usePicture() === undefined
  const isFree = useIsFreePlay()
  const layout = useLayout(layoutOf, cast)
  const isFrozen = isFree && quorate(view, world).length === 0
  const listed = view.source.map(({ address }) => address)
  const hasStrikes = view.balancers.some(({ strikes }) => Object.values(strikes).some((count) => count > 0))
  return (
    <Scene
      {...props}
      label="Callers, their addresses and the instances of foo"
      className="sd-street"
      layout={layout}
      message={looksFor(listed, hasProbes, hasStrikes)}
      island={noIsland}
      least={(narrow) => leastRoom(cast, narrow)}
      under={(street) => (
        <>
          <Scenery street={street} hasTitle={!cast.hasAgents && cast.lookup === 'hardcoded'} />
          {cast.lookup === 'balancer' && <Roads {...{ view, street }} />}
          <Links {...{ view, street }} />
        </>
      )}
    >
      {(street) => (
        <>
          <Houses {...{ view, street, world, dispatch }} />
          <Booths {...{ view, street }} />
          <StagePart name="rules" usually={false}>
            <Rules {...{ view, street }} />
          </StagePart>
          <StagePart name="tries" usually={false}>
            <Tries {...{ view, street }} />
          </StagePart>
          <Verdict street={street} now={at} />
          {cast.servers.length > 0 && (
            <StagePart name="source">
              <Source {...{ view, street, isFrozen }} isMerged={cast.isMerged} />
            </StagePart>
          )}
          <StagePart name="strip">
            <Strip view={view} box={street.strip} now={at} narrow={street.narrow} />
          </StagePart>
        </>
      )}
    </Scene>
  )
}

const idsOf = (all: readonly { id: string }[]) => all.map(({ id }) => id)

function useCast({ lookup, callers, balancers, servers, instances, plots }: DiscoveryView, isCut: boolean): Cast {
  // Stories and experiments draw the registry's own parts only in its topic.
  const picture = usePicture()
  const isExperiment = useInputs(({ plain }) => plain === 'on')
  const isDetailed = lookup === 'watch' || (picture === undefined && !isExperiment)
  const isFree = useIsFreePlay()
  const hasSource = useShows('source', isFree || lookup !== 'balancer') && lookup !== 'hardcoded'
  return {
    lookup,
    plots,
    isCut,
    callers: idsOf(callers),
    balancers: idsOf(balancers),
    servers: hasSource ? idsOf(servers) : [],
    isMerged:
      !useShows('servers', isDetailed) && !isFree && servers.every(({ status }) => status === servers[0]?.status),
    addresses: instances.map(({ address }) => address),
    hasAgents:
      useShows('agents', isDetailed) &&
      hasSource &&
      lookup !== 'balancer' &&
      instances.some(({ agent }) => agent !== null),
    hasStrip: useShows('strip'),
    hasFreePlot: useShows('plot', picture === undefined),
  }
}

const Scenery = memo(function Scenery({ street, hasTitle }: { street: StreetLayout; hasTitle: boolean }) {
  const { grounds, road, fork, bend, narrow, strip, houses } = street
  const { width, y: height } = strip
  const hasRules = useShows('rules', false)
  const hasTries = useShows('tries', false)
  const [upper, lower] = grounds.map((y) => y + road / 2)
  const way = narrow ? `M0 ${upper}H${bend}V${lower}H0` : `M0 ${lower}H${fork ?? width}`
  const first = [...houses.values()][0]
  const last = houses.get([...houses.keys()].findLast((one) => generationAt(one) === 0) ?? '')
  const title = first && last && { x: (first.x + last.x) / 2, y: first.y - first.height - first.gable - 18 }
  return (
    <g aria-hidden="true">
      <Outdoors {...{ width, height }} horizon={grounds[0] - 14} hills={narrow ? 60 : 96} />
      {!narrow && !hasRules && <Cloud x={width * 0.12} y={62} size={0.8} />}
      {hasTitle && !narrow && !hasTries && (
        <Tree x={width * 0.36} y={grounds[0] - 4} size={Math.min(height / 300, width / 900)} />
      )}
      <path className="sd-road" d={way} strokeWidth={fork === null ? road : road / 2.5} />
      <path d={way} fill="none" stroke="var(--scene-light)" strokeWidth={2} strokeDasharray="12 14" />
      {hasTitle && !narrow && title && <Label text="Instances of the service foo" {...title} size={17} weight={680} />}
    </g>
  )
})

/** The standing links: from each agent to the registry, and from there to each list. */
function Links({ view: { servers, callers, balancers, instances, lookup }, street }: Drawn) {
  const hub = (servers.find(({ leads }) => leads) ?? servers.find(({ status }) => status === 'up'))?.id ?? ''
  const agents = instances.flatMap(({ agent }) => (agent && !street.narrow && street.hasAgents ? [agent] : []))
  const isUp = servers.some(({ status }) => status === 'up')
  if (!street.spots.has(hub) || !isUp) return null
  return [...agents, ...(lookup === 'balancer' ? balancers : callers)].map((one) => {
    const route = one.status === 'up' && street.route?.(hub, one.id)
    const isOpen = !('list' in one) || (lookup !== 'dns' && lookup !== 'configured' && !one.silent && !one.limited)
    return route && <Stroke key={one.id} d={pathOf(route)} color={HELPER} dash={!isOpen && '1 7'} opacity={0.4} />
  })
}
