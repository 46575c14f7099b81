import { bySides } from '../../../../kit/index.ts'
import {
  type LabProps,
  NextPaint,
  onDemand,
  Scene,
  StageControls,
  StagePart,
  useLayout,
  useSpareRoom,
} from '../../../../ui/index.ts'
import { votersIn } from '../../view-model/reach.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { Followings, lookOf } from '../stage/links.tsx'
import { settingsOf } from '../stage/Options.tsx'
import { partsOf, Shelf } from '../stage/Shelf.tsx'
import { layOutBare, leastBare } from './bare-layout.ts'
import { layOutSandbox, leastRoom, type SandboxLayout } from './layout.ts'
import { useIsTold, useParts } from './parts.ts'
import { Servers } from './Servers.tsx'
import './sandbox.css'

const Columns = onDemand(async () => (await import('./Columns.tsx')).Columns)
const People = onDemand(async () => (await import('./People.tsx')).People)
const Banners = onDemand(async () => (await import('./Banners.tsx')).Banners)
const Corner = onDemand(
  async () => (await import('./Corner.tsx')).Corner,
  // Otherwise the frame would draw these settings while it loads, and the stage would jump.
  ({ view }) => <StageControls ids={settingsOf(view)} style={{ display: 'none' }} />,
)
const DeadEnds = onDemand(async () => (await import('./DeadEnds.tsx')).DeadEnds)
const RuleSign = onDemand(async () => (await import('./RuleSign.tsx')).RuleSign)
const Board = onDemand(async () => (await import('../boards/Board.tsx')).Board)
const Signs = onDemand(async () => (await import('../stage/Signs.tsx')).Signs)
const Timers = onDemand(async () => (await import('../stage/Timers.tsx')).Timers)
const Complaint = onDemand(async () => (await import('../stage/Timers.tsx')).Complaint)
const VersionMarks = onDemand(async () => (await import('../upgrade/VersionMarks.tsx')).VersionMarks)

type Props = LabProps<RaftView> & { isFast: boolean }

/** The servers on their bridge, in free play, stories and lessons. A beat may hide parts. Colour stands for the term. */
export function SandboxStage(props: Props) {
  const { view, world, playing, isFast, bare = false } = props
  const { parts, picture, isSpare, signs } = useParts(props)
  const spare = useSpareRoom(isSpare, playing)
  const isTold = useIsTold(props)
  const ids = view.servers.map(({ id }) => id)
  // In free play, servers without a vote stand after the voters.
  const order = bySides([...new Set([...(parts.isStaged ? [] : votersIn(view)), ...ids])], world)
  /** The view with its servers from left to right. */
  const row = { ...view, servers: view.servers.toSorted((a, b) => order.indexOf(a.id) - order.indexOf(b.id)) }
  const arrange = useLayout(bare ? layOutBare : layOutSandbox, order, { ...parts, spare })
  return (
    <Scene
      {...props}
      label="The cluster"
      className={`raft-stage raft-sandbox${spare % 1 ? ' raft-rising' : ''}`}
      layout={arrange}
      least={bare ? leastBare : leastRoom(order.length, parts, props)}
      message={(flight, layout) => (signs ? null : lookOf(flight, row, world, layout))}
      island="none"
      under={({ sizes }, { height }) => (
        <g className="raft-links" aria-hidden="true">
          <Shelf parts={partsOf(row, world, !parts.isStaged)} sizes={sizes} height={height} hasTrees={!parts.clients} />
          <StagePart name="links">{!signs && <Followings view={view} world={world} />}</StagePart>
        </g>
      )}
      over={(layout) => !parts.isStaged && <Corner {...props} layout={layout} />}
    >
      {(layout) => (
        <>
          <g data-stage-part="banners">{parts.banners && <Banners view={row} {...{ world, layout, isTold }} />}</g>
          {!parts.banners && !signs && world.cuts.length > 0 && <DeadEnds view={row} {...{ world, layout }} />}
          <Servers {...props} {...{ layout, picture }} isFree={!parts.isStaged} />
          {signs && <Signs kind={signs} view={row} sizes={layout.sizes} />}
          {picture === 'logs' && !isFast && !parts.banners && !signs && (
            <StagePart name="complaint">
              <Complaint view={row} world={world} sizes={layout.sizes} />
            </StagePart>
          )}
          <g data-stage-part="clients">
            {parts.clients && <People {...props} {...{ layout, isTold }} isStaged={parts.isStaged} />}
          </g>
          <Below {...props} {...{ row, layout, picture }} />
          {parts.rules && layout.bands.rules !== 'controls' && <RuleSign {...props} layout={layout} />}
          {view.versions.length > 0 && <VersionMarks {...props} layout={layout} />}
        </>
      )}
    </Scene>
  )
}

/** The slot below the bridge: the logs, the timers, or a lesson's board. */
function Below(props: Props & { row: RaftView; layout: SandboxLayout; picture: string }) {
  const { view, row, world, layout, picture, isFast } = props
  const { sizes } = layout
  if (picture === 'timers')
    return (
      <StagePart name="timers">
        <Timers {...props} view={row} sizes={sizes} />
      </StagePart>
    )
  if (sizes.below === 0) return null
  if (picture !== 'logs') return <Board {...props} view={row} sizes={sizes} />
  return (
    <StagePart name="logs">
      <NextPaint defers={isFast}>
        <Columns {...{ view, world, layout, isFast }} />
      </NextPaint>
    </StagePart>
  )
}
