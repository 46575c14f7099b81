import { type Flying, sidesOf, type WorldView, who } from '../../../../kit/index.ts'
import {
  Card,
  type LabProps,
  Links,
  type Look,
  NextPaint,
  onDemand,
  Outdoors,
  type Room,
  Scene,
  Segments,
  setInputs,
  StageControls,
  useInputs,
  useIsOnStage,
  useLayout,
} from '../../../../ui/index.ts'
import { isCut } from '../../view-model/reach.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { ofRepair } from '../rows/remarks.ts'
import { NETWORK } from '../sandbox/parts.ts'
import { People } from '../sandbox/People.tsx'
import { Servers } from '../sandbox/Servers.tsx'
import { Followings, lookOf } from '../stage/links.tsx'
import { erasedNames } from '../stage/notes.ts'
import { Options, settingsOf } from '../stage/Options.tsx'
import { PictureSwitch } from '../stage/PictureSwitch.tsx'
import { rulesOf } from '../stage/rules.ts'
import { tag } from '../stage/tags.ts'
import { type CircleLayout, layOutCircle } from './layout.ts'
import { Record, TABS } from './Record.tsx'
import { RuleLine } from '../sandbox/RuleSign.tsx'
import type { PartProps } from '../part-props.ts'
import './circle.css'

const VersionMarks = onDemand(async () => (await import('../upgrade/VersionMarks.tsx')).VersionMarks)

const least = (narrow: boolean) => ({ width: narrow ? 350 : 680, height: 340, isRigid: true })

/** The servers in a circle, where each link has its own line, beside their logs. */
export function CircleStage(props: LabProps<RaftView> & { isFast: boolean; isFree: boolean }) {
  const { view, world, isFast, isFree, guide } = props
  const ids = view.servers.map(({ id }) => id)
  const top = rulesOf(view, world).length > 0 ? 20 : 0
  const hasNetwork = useIsOnStage(NETWORK) && isFree
  const isRepairing = !isFast && view.servers.some((server) => ofRepair(server, view))
  const arrange = useLayout(layOut, ids, top, hasNetwork, isRepairing)
  return (
    <Scene
      {...props}
      label="The cluster as a circle"
      className="raft-stage raft-circle"
      layout={arrange}
      least={least}
      island="none"
      message={(flight, layout) => messageOf(flight, view, world, layout)}
      under={(layout, room) => <Ground {...{ view, world, layout, room }} />}
      over={(layout, { narrow }) => isFree && <Tools {...{ view, world, layout, narrow }} isLed={guide === 'beats'} />}
    >
      {(layout, { narrow }) => (
        <>
          <Links world={world} />
          <Servers {...props} layout={layout} picture="circle" isFree tagOf={(one) => !isFast && tagOf(one, world)} />
          <People {...props} layout={layout} />
          <RuleLine {...{ view, world }} x={14} y={15} anchor="start" width={layout.area.width - 20} size={14} />
          {layout.record && (
            <NextPaint defers={isFast}>
              <Card {...layout.record} rx={14} />
              <Record
                {...{ isFast, isPair: layout.isPair }}
                view={layout.isPair ? repairedPair(view) : view}
                world={isRepairing ? world : null}
                box={layout.record}
                font={narrow ? 13 : 14}
                hasTabs={isFree && !narrow}
              />
            </NextPaint>
          )}
          {view.versions.length > 0 && <VersionMarks {...props} layout={layout} />}
        </>
      )}
    </Scene>
  )
}

function layOut(room: Room, ids: string[], top: number, hasNetwork: boolean, isRepairing: boolean) {
  const layout = layOutCircle(room, ids, top, isRepairing)
  return { ...layout, namedFaults: hasNetwork && layout.unfolded > 1 ? NETWORK : [] }
}

function Ground({ view, world, layout, room }: PartProps<CircleLayout> & { room: Room }) {
  const { ring, sizes } = layout
  const { width, height } = room
  return (
    <g className="raft-links" aria-hidden="true">
      <Outdoors {...{ width, height }} horizon={sizes.floor} hills={sizes.size} />
      <rect className="raft-plank" y={sizes.floor} width={width} height={height - sizes.floor} />
      <ellipse className="raft-ring" {...ring} />
      <Followings {...{ view, world }} />
    </g>
  )
}

/** On a single cut link, a message is lost before it reaches the label in the middle. */
function messageOf(flight: Flying, view: RaftView, world: WorldView, layout: CircleLayout): Look | null {
  const { from, to } = flight
  const look = lookOf(flight, view, world, layout)
  const isDoomed = isCut(world, from, to) && sidesOf(world).some((side) => side.includes(from) && side.includes(to))
  const route = isDoomed && layout.route?.(from, to)
  return look && route ? { ...look, route: (share) => route(share * 0.5) } : look
}

/** The leader and one follower under repair. A conflict or an erasure comes before a mere gap. */
function repairedPair(view: RaftView): RaftView {
  const repaired = view.servers.filter((one) => ofRepair(one, view))
  const follower =
    repaired.findLast(({ decided }) => decided?.type === 'mismatch' && decided.found !== null) ??
    repaired.findLast((one) => ofRepair(one, view)?.lost) ??
    repaired.at(-1)
  return { ...view, servers: [view.servers.find(({ id }) => id === view.leader), follower].flatMap((one) => one ?? []) }
}

/** A follower's erased writes, or the leader that it cannot hear. */
function tagOf({ id, role, erased, leaderId }: ServerView, world: WorldView) {
  if (erased.length > 0) return tag('loss', [...erasedNames(erased).map((name) => `${name} erased`), 'erased'])
  const isDeaf = role === 'follower' && leaderId !== null && isCut(world, leaderId, id)
  return isDeaf ? tag('subject', [`cannot hear ${who(leaderId)}`, `misses ${who(leaderId)}`, '']) : null
}

function Tools({ view, layout, narrow, isLed }: PartProps<CircleLayout> & { narrow: boolean; isLed: boolean }) {
  const { record, tools, unfolded } = layout
  const tab = useInputs((inputs) => inputs['record'] ?? 'logs')
  const ids = settingsOf(view)
  const head = (
    <>
      {record && !layout.isPair ? (
        <Segments label="Record" options={TABS} value={tab} onChange={(to) => setInputs({ record: to })} />
      ) : (
        <PictureSwitch to="rows" />
      )}
      {unfolded > 1 ? <StageControls ids={ids.slice(unfolded)} /> : !isLed && <Options ids={ids.slice(unfolded)} />}
    </>
  )
  const line = { left: tools.x, width: tools.width, height: tools.height }
  return (
    <>
      {!narrow && (
        <div className="raft-tools raft-head" data-picture="none" style={{ ...line, top: record?.y }}>
          {head}
        </div>
      )}
      <div className="raft-tools" data-unfolded={unfolded} data-picture="none" style={{ ...line, top: tools.y }}>
        {narrow ? head : <StageControls ids={ids.slice(0, unfolded)} />}
        <PictureSwitch to="logs" />
      </div>
    </>
  )
}
