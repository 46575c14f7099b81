import { memo, useCallback } from 'react'
import type { ProcessId, Status } from '../../../../kernel/types.ts'
import { plural } from '../../../../kit/text.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
import { Arc } from '../../../../ui/stage/arc.tsx'
import { Machine } from '../../../../ui/stage/figures/Machine.tsx'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { type Room, textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Wire } from '../../../../ui/stage/scene/shapes.tsx'
import type { WorkbenchConfig } from '../../protocol/config.ts'
import type { Exchange, ServerView, WorkbenchView } from '../../view-model/view-types.ts'
import type { Replay } from '../bench-store.ts'
import { clientName, describe, wordingsOf } from '../describe.ts'
import { type ClusterPlan, clusterPlan } from './cluster-plan.ts'
import { focusOf } from './focus.ts'
import { Client, Inside } from './Inside.tsx'
import { Pair } from './Pair.tsx'

const LEAST = () => ({ width: 320, height: 130 })

type ClusterProps = LabProps<WorkbenchView> & {
  replay: Replay | null
  isSolved: boolean
  isEdited: boolean
  showsCrash: boolean
}

/** The servers that run the program. `replay` is the test's run that this is, if any. */
export function Cluster(props: ClusterProps) {
  const { view, world, selected, replay } = props
  const { server, exchange } = focusOf(view, selected, replay !== null)
  const focus = server?.id ?? ''
  const isEcho = view.exercise === 'echo'
  const plan = useCallback(
    (room: Room, all: readonly Standing[]) => clusterPlan(room, all, focus, isEcho),
    [focus, isEcho],
  )
  return (
    <Scene
      {...props}
      label="The cluster"
      plan={plan}
      least={LEAST}
      message={lookOf}
      under={({ servers, r, isRow, pair }, { width, height }) => (
        <>
          {pair?.speaks && <Landscape width={width} ground={pair.ground} />}
          {pair && <rect className="workbench-floor" y={pair.ground} width={width} height={height - pair.ground} />}
          {!isRow && servers.length > 1 && world.cuts.length === 0 && (
            <path
              className="workbench-ground"
              d={`M${servers.map(({ x, y }) => `${x} ${y}`).join('L')}Z`}
              strokeWidth={2 * r + 24}
            />
          )}
          {exchange && !isRow && !pair && <Wire from={exchange.client} to={exchange.server} color="var(--violet)" />}
        </>
      )}
    >
      {(laid, { width }) => (
        <>
          {!laid.isRow && <Heading x={width / 2} {...headingOf(props)} />}
          {server && <Marks {...props} {...{ server, exchange }} plan={laid} />}
        </>
      )}
    </Scene>
  )
}

function Marks(props: ClusterProps & { plan: ClusterPlan; server: ServerView; exchange: Exchange | undefined }) {
  const { view, world, replay, isSolved, showsCrash, plan, server, exchange } = props
  const { id, status, fields, disk } = server
  const client = clientName(view, exchange?.client)
  if (plan.pair === null)
    return (
      <>
        <Servers {...props} />
        <Inside server={server} plan={plan} />
        <Client name={client} exchange={exchange} plan={plan} />
      </>
    )
  const isExample = (world.config as WorkbenchConfig).code === ''
  return (
    <>
      <Pair
        {...{ id, status, exchange }}
        label={describe(view, id)}
        names={{ client, server: isExample ? 'Example server' : 'Your server' }}
        pair={plan.pair}
        isWrong={Boolean(replay?.failure)}
        isHealthy={replay?.isSimplest === true && status === 'up' && world.cuts.length === 0}
        hasRestarted={showsCrash && exchange?.verdict === 'ok'}
        isSolved={isSolved && !showsCrash && status === 'up' && exchange?.verdict === 'ok'}
      />
      {!plan.isRow && (showsCrash || status === 'down' || disk !== null || (fields.length > 0 && !isExample)) && (
        <Inside server={server} plan={plan} />
      )}
    </>
  )
}

function headingOf({ view: { servers }, world, replay, isEdited, showsCrash }: ClusterProps): {
  title: string
  note: string
} {
  const { length } = servers
  const isExample = (world.config as WorkbenchConfig).code === ''
  if (showsCrash) return { title: 'A crash, as in test 2', note: 'a request lost to a crash is no failure' }
  if (isEdited) return { title: 'Before your edit', note: 'the new program has not run yet' }
  if (replay?.isSimplest) return { title: 'What your program does', note: 'with one server and one request' }
  if (replay !== null)
    return {
      title: replay.failure === null ? 'The run that had failed' : 'Where your program fails',
      note: `test “${replay.test}”, shortest run, on ${plural(length, 'server')}`,
    }
  if (isExample && length === 1) return { title: 'What should happen', note: 'shown by a finished example' }
  const program = isExample ? 'an example' : 'your program'
  return {
    title: length === 1 ? `One server runs ${program}` : `${length} servers run ${program}`,
    note: `${length === 1 ? '' : 'each '}with its own memory and disk`,
  }
}

function Heading({ x, title, note }: { x: number; title: string; note: string }) {
  const fontSize = Math.max(14, Math.min(22, (2 * x - 12) / textWidth(title, 1)))
  return (
    <>
      <text className="name mid" x={x} y={38} style={{ fontSize }}>
        {title}
      </text>
      <text className="note mid" x={x} y={62} style={{ fontSize: 2 * x > textWidth(note, 16) ? 16 : 14 }}>
        {note}
      </text>
    </>
  )
}

function Landscape({ width, ground }: { width: number; ground: number }) {
  const cloud = 'M-52,0a16,16 0 0 1 6,-31a27,27 0 0 1 51,-9a21,21 0 0 1 32,14a13,13 0 0 1 3,26z'
  return (
    <g aria-hidden="true">
      <path
        className="workbench-hill"
        d={`M0,${ground}v-96q${width * 0.2},-56 ${width * 0.45},-8t${width * 0.55},-30V${ground}z`}
      />
      {ground > 400 &&
        [`translate(${width * 0.13} 122)`, `translate(${width * 0.52} 166) scale(0.62)`].map((place) => (
          <path key={place} className="workbench-cloud" d={cloud} transform={place} />
        ))}
    </g>
  )
}

function lookOf({ payload, hue, from, to }: Flying): Look {
  const isClient = from.startsWith('c') || to.startsWith('c')
  return {
    text: payload || undefined,
    color: isClient ? 'var(--violet)' : hueColor(hue ?? 1),
    hollow: to.startsWith('c'),
  }
}

function Servers({ view, world, plan }: LabProps<WorkbenchView> & { plan: ClusterPlan }) {
  return view.servers.map(({ id, status, leads, term, fields: [first] }) => {
    const { r } = plan
    const { x, y } = plan.spots.get(id) ?? { x: 0, y: 0 }
    const timers = r > 20 && !plan.isRow ? world.processes.find((one) => one.id === id)?.timers : undefined
    const { setAt = 0, dueAt = 0 } = timers?.toSorted((a, b) => a.dueAt - b.dueAt)[0] ?? {}
    const fits = (text: string) => r >= 32 && textWidth(text, 14) < r * 2.2
    const sub =
      status === 'up'
        ? (first ? wordingsOf(first) : []).find(fits)
        : status === 'down' && fits('crashed')
          ? 'crashed'
          : r >= 32
            ? status
            : undefined
    return (
      <ServerUnit key={id} {...{ id, status, leads, term, x, y, r, sub, setAt, dueAt }} label={describe(view, id)} />
    )
  })
}

interface UnitProps {
  id: ProcessId
  label: string
  status: Status
  leads: boolean
  term: number | null
  x: number
  y: number
  r: number
  sub: string | undefined
  /** Its next timer; both are 0 without one. */
  setAt: number
  dueAt: number
}

const ServerUnit = memo(function ServerUnit({ id, label, status, leads, term, x, y, r, sub, setAt, dueAt }: UnitProps) {
  const color = term === null ? 'var(--blue)' : hueColor(term)
  return (
    <Move x={x} y={y}>
      <Server id={id} label={label} status={status} spot={{ x: 0, y: 0, r }}>
        <g transform={`translate(0 ${r >= 32 ? -8 : r * 0.15})`}>
          <Machine
            size={r * 1.42}
            text={r < 20 ? '' : id}
            face="calm"
            crowned={leads}
            filled={leads}
            {...{ color, status }}
          />
        </g>
        <text className="note mid" y={r * 0.71 + 11}>
          {sub}
        </text>
        {dueAt > 0 && (
          <g transform={`translate(${-r * 0.56} ${-r * 0.71 - (r >= 32 ? 19 : 2)})`}>
            <Arc radius={6} dueAt={dueAt} full={Math.max(1, dueAt - setAt)} color="var(--dim)" />
          </g>
        )}
      </Server>
    </Move>
  )
})
