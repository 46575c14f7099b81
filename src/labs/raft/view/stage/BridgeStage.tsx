import { type ReactNode, useMemo } from 'react'
import type { WorldView } from '../../../../kit/index.ts'
import {
  Blocked,
  type LabProps,
  NextPaint,
  onDemand,
  Scene,
  StagePart,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { hasMajority, isLonely } from '../../view-model/reach.ts'
import { describeServer } from '../describe.ts'
import { Followings, lookOf } from './links.tsx'
import type { RaftLayout, Sizes } from './layout.ts'
import { layOutBare, layOutFull } from './measure.ts'
import { markOf, RaftMark } from './RaftMark.tsx'
import { partsOf, Shelf } from './Shelf.tsx'
import { Complaint, Speech, Timers } from './Timers.tsx'
import { LINE, rulesOf, Settings } from './Settings.tsx'

const Logs = onDemand(async () => (await import('./Logs.tsx')).Logs)
const Clients = onDemand(async () => (await import('./Clients.tsx')).Clients)
const VersionMarks = onDemand(async () => (await import('../upgrade/VersionMarks.tsx')).VersionMarks)
const Board = onDemand(async () => (await import('../boards/Board.tsx')).Board)
const Signs = onDemand(async () => (await import('./Signs.tsx')).Signs)

const least = (servers: number) => (narrow: boolean) =>
  narrow ? { width: 320, height: 300 } : { width: servers > 5 ? 720 : 620, height: 320 }
/** When presenting beside a panel, the stage shows fewer entries and keeps the size of its text. */
const leastEnlarged = (servers: number) => (narrow: boolean) => ({
  width: narrow ? 320 : Math.min(720, 100 * Math.max(5, servers)),
  height: 320,
})
const leastBare = () => ({ width: 300, height: 200 })
const SIGNS = ['ballots', 'last-terms', 'stores'] as const

/** The bridge as a lesson's beat arranges it, or with only its servers. */
export function BridgeStage(props: LabProps<RaftView> & { isFast: boolean; over(): ReactNode }) {
  const { view, world, playing, isFast, bare = false, scale = 1 } = props
  const picture = usePicture() ?? (hasData(view) ? 'logs' : 'timers')
  const showsLogs = picture !== 'timers'
  const shown = [useShows('ballots', false), useShows('last-terms', false), useShows('stores', false)]
  // Signs take the place of the messages while the run stands still.
  const signs = playing ? undefined : SIGNS[shown.indexOf(true)]
  return (
    <Scene
      {...props}
      label="The cluster"
      className="raft-stage"
      layout={bare ? layOutBare : layOutFull}
      least={bare ? leastBare : (scale > 1 ? leastEnlarged : least)(view.servers.length)}
      message={(flight, layout) => (signs ? null : lookOf(flight, view, world, layout as RaftLayout))}
      island="none"
      under={({ sizes }, { height }) => (
        <g className="raft-links" aria-hidden="true">
          <Shelf parts={partsOf(view, world)} sizes={sizes} height={height} />
          <StagePart name="links">{!signs && <Followings view={view} world={world} />}</StagePart>
        </g>
      )}
    >
      {({ sizes, spots, route, area }) => (
        <>
          {!signs && <DeadEnds {...{ view, world, sizes, route, area }} />}
          {sizes.below > 0 && <Below {...props} {...{ sizes, picture, isFast }} />}
          <Servers {...{ view, world, sizes, bare, showsLogs }} />
          {signs && <Signs kind={signs} {...{ view, sizes }} />}
          {sizes.below === 0 && !showsLogs && <Speech view={view} sizes={sizes} />}
          {picture === 'logs' && !isFast && (
            <StagePart name="complaint">
              <Complaint {...{ view, world, sizes }} />
            </StagePart>
          )}
          {showsLogs && (
            <StagePart name="clients" usually={!['roles', 'properties', 'race'].includes(picture)}>
              <Clients {...{ view, world, sizes, isFast }} />
            </StagePart>
          )}
          {view.versions.length > 0 && <VersionMarks {...props} layout={{ sizes, spots }} />}
        </>
      )}
    </Scene>
  )
}

function Servers(props: { view: RaftView; world: WorldView; sizes: Sizes; bare: boolean; showsLogs: boolean }) {
  const { view, world, sizes, bare, showsLogs } = props
  const usesRoles = usePicture() === 'roles'
  const showsTerms = useShows('terms', !bare && (!showsLogs || usesRoles || view.servers.some(({ term }) => term > 1)))
  const showsData = useShows('data', false)
  const showsCountdowns = useShows('countdowns') && (showsLogs || sizes.below === 0)
  return view.servers.map((server) => (
    <RaftMark
      key={server.id}
      {...markOf(server, sizes)}
      label={describeServer(view, world, server.id)}
      leads={server.id === view.leader}
      lonely={isLonely(server, view, world)}
      showsTerm={showsTerms}
      timeout={showsCountdowns ? view.settings.electionTimeoutMax : null}
      held={showsData ? (server.store.at(-1) ?? ['–']) : null}
    />
  ))
}

/** The logs, the timers or the voters under the servers, and the settings. */
function Below(props: LabProps<RaftView> & { sizes: Sizes; picture: string; isFast: boolean }) {
  const { view, world, at, playing, bare = false, picture, isFast } = props
  const rules = useShows('settings', !bare) ? rulesOf(view, world).filter(({ isUsual }) => !isUsual) : []
  // Without a pier to stand on, the settings take the last line.
  const taken = props.sizes.piers.length === 0 && rules.length > 0 ? LINE : 0
  const sizes = useMemo(() => ({ ...props.sizes, below: props.sizes.below - taken }), [props.sizes, taken])
  return (
    <>
      <StagePart name="logs">
        {picture === 'logs' && (
          <NextPaint defers={isFast}>
            <Logs {...{ view, world, sizes, isFast }} />
          </NextPaint>
        )}
      </StagePart>
      <StagePart name="timers">
        {picture === 'timers' && <Timers {...{ view, world, sizes, at, playing, bare }} />}
      </StagePart>
      {picture !== 'logs' && picture !== 'timers' && <Board {...{ view, world, sizes, picture }} />}
      <StagePart name="settings">
        <Settings {...{ rules, sizes }} />
      </StagePart>
    </>
  )
}

/** Whether a client has asked anything, or a log holds more than the no-ops of new leaders. */
const hasData = ({ clients, servers }: RaftView): boolean =>
  clients.some(({ text, ended }) => text !== null || ended !== null) ||
  servers.some(
    ({ recent, store, snapshot }) =>
      store.length > 0 || snapshot !== null || recent.some(({ kind }) => kind !== 'noop'),
  )

/** A leader without a majority has a link that ends at the nearest cut. */
function DeadEnds(props: {
  view: RaftView
  world: WorldView
  sizes: Sizes
  area: RaftLayout['area']
  route: RaftLayout['route'] | undefined
}) {
  const { view, world, sizes, route, area } = props
  const { servers } = view
  if (world.cuts.length === 0) return null
  const parts = partsOf(view, world)
  return servers.map((server, place) => {
    const part = parts.find(({ to }) => place <= to)
    if (parts.length !== 2 || part === undefined || server.role !== 'leader' || hasMajority(server, servers, world))
      return null
    const beyond = part.from === 0 ? part.to + 1 : part.from - 1
    const path = route?.(server.id, servers[beyond]?.id ?? '')
    const x = sizes.first + (beyond - Math.sign(beyond - place) / 2) * sizes.step
    if (!path) return null
    const share = (x - path(0).x) / (path(1).x - path(0).x)
    // On a low stage, the cross would cover the cut's name.
    return path(share).y > area.y + 36 && <Blocked key={server.id} route={path} share={share} />
  })
}
