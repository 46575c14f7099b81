import { memo, useCallback } from 'react'
import type { ProcessId, Status } from '../../../../kernel/types.ts'
import { plural } from '../../../../kit/text.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
import { Arc } from '../../../../ui/stage/arc.tsx'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { type Room, textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Crown, Disc, Wire } from '../../../../ui/stage/scene/shapes.tsx'
import type { WorkbenchConfig } from '../../protocol/config.ts'
import type { WorkbenchView } from '../../view-model/view-types.ts'
import { describe, wordingsOf } from '../describe.ts'
import { type ClusterPlan, clusterPlan } from './cluster-plan.ts'
import { focusOf } from './focus.ts'
import { Client, Inside } from './Inside.tsx'

const LEAST = () => ({ width: 320, height: 130 })

/** The servers that run the program. `test` names the failed test whose run this is. */
export function Cluster(props: LabProps<WorkbenchView> & { test: string | null }) {
  const { view, world, selected, test } = props
  const { server, exchange } = focusOf(view, selected)
  const isExample = (world.config as WorkbenchConfig).code === ''
  const focus = server?.id ?? ''
  const plan = useCallback((room: Room, all: readonly Standing[]) => clusterPlan(room, all, focus), [focus])
  return (
    <Scene
      {...props}
      label="The cluster"
      plan={plan}
      least={LEAST}
      message={lookOf}
      under={({ servers, r, isRow }) => (
        <>
          {!isRow && servers.length > 1 && world.cuts.length === 0 && (
            <path
              className="workbench-ground"
              d={`M${servers.map(({ x, y }) => `${x} ${y}`).join('L')}Z`}
              strokeWidth={2 * r + 32}
            />
          )}
          {exchange && !isRow && <Wire from={exchange.client} to={exchange.server} color="var(--violet)" />}
        </>
      )}
    >
      {(laid, { width }) => (
        <>
          {!laid.isRow && <Heading x={width / 2} test={test} count={view.servers.length} isExample={isExample} />}
          <Servers {...props} plan={laid} />
          {server && <Inside server={server} plan={laid} />}
          <Client exchange={exchange} plan={laid} />
        </>
      )}
    </Scene>
  )
}

function Heading({ x, test, count, isExample }: { x: number; test: string | null; count: number; isExample: boolean }) {
  const program = isExample ? 'an example' : 'your program'
  const title = test ?? (count === 1 ? `One server runs ${program}` : `${count} servers run ${program}`)
  return (
    <>
      <text
        className="name mid"
        x={x}
        y={26}
        style={{ fontSize: Math.max(14, Math.min(22, (2 * x - 12) / textWidth(title, 1))) }}
      >
        {title}
      </text>
      <text className="note mid" x={x} y={48}>
        {test === null
          ? `${count === 1 ? '' : 'each '}with its own memory and disk`
          : `this test’s shortest failing run, on ${plural(count, 'server')}`}
      </text>
    </>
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
    const fits = (text: string) => textWidth(text, 13) < r * 1.6
    const sub =
      status === 'up'
        ? (first ? wordingsOf(first) : ['running']).find(fits)
        : status === 'down' && fits('crashed')
          ? 'crashed'
          : status
    return (
      <ServerDisc key={id} {...{ id, status, leads, term, x, y, r, sub, setAt, dueAt }} label={describe(view, id)} />
    )
  })
}

interface DiscProps {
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

const ServerDisc = memo(function ServerDisc({ id, label, status, leads, term, x, y, r, sub, setAt, dueAt }: DiscProps) {
  const color = term === null ? 'var(--blue)' : hueColor(term)
  return (
    <Move x={x} y={y}>
      <Server id={id} label={label} status={status} spot={{ x: 0, y: 0, r }}>
        <Disc r={r} name={r < 14 ? '' : id} sub={sub} color={color} filled={leads} status={status} />
        {dueAt > 0 && <Arc radius={r + 7} dueAt={dueAt} full={Math.max(1, dueAt - setAt)} color="var(--line-strong)" />}
        {leads && <Crown y={-r - 4} size={Math.min(0.8, r / 40)} color={color} />}
      </Server>
    </Move>
  )
})
