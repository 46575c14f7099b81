import { type ReactNode, useCallback } from 'react'
import { bySides, formatDuration, type Micros, MS, type WorldView } from '../../../../kit/index.ts'
import { type LabProps, NextPaint, onDemand, type Room, Scene, StagePart } from '../../../../ui/index.ts'
import { dueAt, isLonely } from '../../view-model/reach.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'
import type { RaftLayout, Sizes } from '../stage/layout.ts'
import { Followings, lookOf } from '../stage/links.tsx'
import { markOf, RaftMark } from '../stage/RaftMark.tsx'
import { partsOf, Shelf } from '../stage/Shelf.tsx'
import { layOutSandbox, leastRoom } from './layout.ts'
import './sandbox.css'

const Columns = onDemand(async () => (await import('./Columns.tsx')).Columns)
const People = onDemand(async () => (await import('./People.tsx')).People)
const Banners = onDemand(async () => (await import('./Banners.tsx')).Banners)
const Corner = onDemand(async () => (await import('./Corner.tsx')).Corner)
const VersionMarks = onDemand(async () => (await import('../upgrade/VersionMarks.tsx')).VersionMarks)

/** The stage of free play: roles, terms, timers, logs and data, always in the same places. Colour stands for the term. */
export function SandboxStage(props: LabProps<RaftView> & { isFast: boolean; over(): ReactNode }) {
  const { view, world, at, playing, isFast } = props
  const order = orderOf(view, world)
  const layOut = useLayout(order.join())
  /** The view with its servers from left to right. */
  const row = { ...view, servers: view.servers.toSorted((a, b) => order.indexOf(a.id) - order.indexOf(b.id)) }
  return (
    <Scene
      {...props}
      label="The cluster"
      className="raft-stage raft-sandbox"
      layout={layOut}
      least={leastRoom(order.length, props.presenting)}
      message={(flight, layout) => lookOf(flight, row, world, layout as RaftLayout)}
      island="none"
      under={({ sizes }, { height }) => (
        <g className="raft-links" aria-hidden="true">
          <Shelf parts={partsOf(row, world)} sizes={sizes} height={height} isPlain />
          <Followings view={view} world={world} />
        </g>
      )}
      over={(layout) => <Corner {...{ view, world, layout }}>{props.over()}</Corner>}
    >
      {(layout) => (
        <>
          <Banners view={row} {...{ world, layout }} />
          <Servers {...{ view, world }} sizes={layout.sizes} at={playing ? null : at} />
          <StagePart name="clients">
            <People {...{ view, world, layout, isFast }} />
          </StagePart>
          <StagePart name="logs">
            <NextPaint defers={isFast}>
              <Columns {...{ view, world, layout, isFast }} />
            </NextPaint>
          </StagePart>
          {view.versions.length > 0 && <VersionMarks {...props} layout={layout} />}
        </>
      )}
    </Scene>
  )
}

function Servers({ view, world, sizes, at }: { view: RaftView; world: WorldView; sizes: Sizes; at: Micros | null }) {
  const outside = outsidersOf(view)
  return view.servers.map((server) => (
    <RaftMark
      key={server.id}
      {...markOf(server, sizes)}
      {...(outside.includes(server.id) && server.status === 'up' && { words: OUTSIDE, voteless: true })}
      label={describeServer(view, world, server.id) + timerText(server, world, at)}
      leads={server.id === view.leader}
      lonely={isLonely(server, view, world)}
      timeout={view.settings.electionTimeoutMax}
      held={null}
      showsTerm
      isPlain
    />
  ))
}

function orderOf(view: RaftView, world: WorldView): string[] {
  const outside = outsidersOf(view)
  return bySides([...view.servers.flatMap(({ id }) => (outside.includes(id) ? [] : id)), ...outside], world)
}

const useLayout = (order: string) => useCallback((room: Room) => layOutSandbox(room, order.split(',')), [order])

const OUTSIDE = ['not a member', 'outside', 'out']

/** The servers that the leader does not count as members. They stand at the end of the row, and are pale. */
function outsidersOf({ servers, leader: id }: RaftView): string[] {
  const followers = servers.find((one) => one.id === id)?.followers
  if (followers === undefined) return []
  return servers.flatMap((one) => (one.id === id || followers.some((member) => member.id === one.id) ? [] : one.id))
}

/** The time that is left is given only while the run stands still. */
function timerText({ id, status }: ServerView, world: WorldView, at: Micros | null): string {
  const due = dueAt(world, id, 'election')
  if (due === undefined || status !== 'up') return ''
  return `, election timer ${at === null ? 'running' : `at ${formatDuration(Math.max(0, Math.round((due - at) / MS)) * MS)}`}`
}
