import { memo } from 'react'
import { type Flying, plural } from '../../../../kit/index.ts'
import {
  Arc,
  hueColor,
  Label,
  type LabProps,
  type Look,
  Machine,
  Move,
  type Point,
  Scene,
  Server,
  textWidth,
  useLayout,
  Wire,
} from '../../../../ui/index.ts'
import type { WorkbenchConfig } from '../../protocol/config.ts'
import type { ServerView, WorkbenchView } from '../../view-model/view-types.ts'
import type { Replay } from '../bench-store.ts'
import { clientName, describe, wordingsOf } from '../describe.ts'
import { type ClusterLayout, clusterLayout, type PairLayout } from './cluster-layout.ts'
import { Columns } from './Columns.tsx'
import { Drawers, Tickets } from './Drawers.tsx'
import { focusOf } from './focus.ts'
import { Client, Inside } from './Inside.tsx'
import { Pair } from './Pair.tsx'
import { repliesOf, useTalk } from './speech.ts'
import { Workshop } from './Workshop.tsx'

const LEAST = () => ({ width: 320, height: 130 })

type ClusterProps = LabProps<WorkbenchView> & {
  replay: Replay | null
  isSolved: boolean
  isEdited: boolean
  showsCrash: boolean
}

/** The servers that run the program. `replay` is the test's run that this is, if any. */
export function Cluster(props: ClusterProps) {
  const { view, selected, replay } = props
  const isScripted = replay !== null || (props.guide === 'script' && props.world.workload === null)
  const { server, exchange } = focusOf(view, selected, isScripted)
  const layout = useLayout(clusterLayout, server?.id ?? '', view.exercise)
  const isPlugged = props.programs !== undefined && !isExampleIn(props)
  return (
    <Scene
      {...props}
      label="The cluster"
      layout={layout}
      least={LEAST}
      message={lookOf}
      under={(laid, { width, height }) => (
        <>
          <Workshop layout={laid} {...{ width, height, isPlugged }} />
          {exchange && !laid.isRow && !laid.pair && !laid.columns && (
            <Wire from={exchange.client} to={exchange.server} color="var(--violet)" />
          )}
        </>
      )}
    >
      {(laid, { width, height }) => (
        <>
          {!laid.isRow && !laid.pair && <Heading x={width / 2} y={height < 420 ? 24 : 46} {...headingOf(props)} />}
          {server && laid.pair && <OnlyServer {...props} server={server} layout={laid} pair={laid.pair} />}
          {!laid.pair && <Servers {...props} layout={laid} />}
          {laid.columns && <Columns view={view} layout={laid} columns={laid.columns} />}
          {server && !laid.pair && !laid.columns && (
            <>
              <Inside server={server} layout={laid} />
              <Client name={clientName(view, exchange?.client)} exchange={exchange} layout={laid} />
            </>
          )}
        </>
      )}
    </Scene>
  )
}

function OnlyServer(props: ClusterProps & { layout: ClusterLayout; pair: PairLayout; server: ServerView }) {
  const { view, world, replay, isEdited, layout, pair, server } = props
  const { id, status } = server
  const talk = useTalk(view, hasFailed(props))
  const { exchange, speech } = talk === null || isEdited ? {} : talk
  const isExample = isExampleIn(props)
  const names = isExample
    ? { server: 'Example server', plate: 'example' }
    : { server: 'Your server', plate: 'your server' }
  const { drawers, isOnWall } = pair
  const isUnused =
    view.exercise === 'echo' && status === 'up' && server.disk === null && (isExample || server.fields.length === 0)
  const front =
    view.exercise === 'unique-ids' ? <Tickets box={drawers} ids={repliesOf(view)} /> : <Drawers box={drawers} />
  return (
    <>
      <Pair
        {...{ id, status, exchange, speech, pair, isExample }}
        label={describe(view, id)}
        names={{ ...names, client: clientName(view, talk?.exchange.client) }}
        wall={isOnWall && !isUnused ? layout.inside : null}
        isHealthy={replay?.isSimplest === true && status === 'up' && world.cuts.length === 0}
        hasLanes={!props.showsCrash || status === 'up'}
        news={props.showsCrash ? undefined : newsOf(props, status === 'up' && exchange?.verdict === 'ok')}
      />
      {!layout.isRow && !isUnused && <Inside server={server} layout={layout} />}
      {!layout.isRow && (isUnused || isOnWall) && front}
    </>
  )
}

const isExampleIn = ({ world }: ClusterProps): boolean => (world.config as WorkbenchConfig).code === ''

const hasFailed = ({ replay, at }: ClusterProps): boolean => Boolean(replay?.failure) && at >= (replay?.failsAt ?? 0)

/** What the only server says about its program. */
function newsOf(props: ClusterProps, hasAnswered: boolean): string | undefined {
  const { isEdited, isSolved, replay } = props
  if (isEdited) return 'New code? Run the tests, and I will try it.'
  if (hasFailed(props) && !replay?.isSimplest) return 'This run fails the test.'
  if (!hasAnswered) return undefined
  if (isExampleIn(props)) return 'I am a finished example. Make yours do the same.'
  return isSolved ? 'I passed every test!' : undefined
}

function headingOf(props: ClusterProps): { title: string; note: string } {
  const { replay, isEdited } = props
  const { length } = props.view.servers
  if (isEdited) return { title: 'Before your edit', note: 'the new program has not run yet' }
  if (replay !== null)
    return {
      title: replay.failure === null ? 'The run that had failed' : 'Where your program fails',
      note: `test “${replay.test}”, shortest run, on ${plural(length, 'server')}`,
    }
  const program = isExampleIn(props) ? 'an example' : 'your program'
  return {
    title: length === 1 ? `One server runs ${program}` : `${length} servers run ${program}`,
    note: `${length === 1 ? '' : 'each '}with its own memory and disk`,
  }
}

const Heading = ({ x, y, title, note }: Point & { title: string; note: string }) => (
  <>
    <Label text={title} x={x} y={y - 7} width={2 * x - 12} size={22} weight={700} />
    <Label text={note} className="note" x={x} y={y + 17} size={2 * x > textWidth(note, 16) ? 16 : 14} />
  </>
)

function lookOf({ payload, hue, from, to }: Flying): Look {
  const isClient = from.startsWith('c') || to.startsWith('c')
  return {
    text: payload || undefined,
    color: isClient ? 'var(--violet)' : hueColor(hue ?? 1),
    hollow: to.startsWith('c'),
  }
}

function Servers({ view, world, layout }: LabProps<WorkbenchView> & { layout: ClusterLayout }) {
  return view.servers.map(({ id, status, leads, term, fields: [first] }) => {
    const { r } = layout
    const { x, y } = layout.spots.get(id) ?? { x: 0, y: 0 }
    const timers = r > 20 && !layout.isRow ? world.processes.find((one) => one.id === id)?.timers : undefined
    const { setAt = 0, dueAt = 0 } = timers?.toSorted((a, b) => a.dueAt - b.dueAt)[0] ?? {}
    const fits = (text: string) => r >= 32 && textWidth(text, 14) < r * 2.2
    const stopped = status === 'down' && fits('crashed') ? 'crashed' : r >= 32 ? status : ''
    const sub = status === 'up' ? ((first ? wordingsOf(first) : []).find(fits) ?? '') : stopped
    return <ServerUnit key={id} {...{ id, leads, term, x, y, r, sub, setAt, dueAt }} label={describe(view, id)} />
  })
}

interface UnitProps extends Point, Pick<ServerView, 'id' | 'leads' | 'term'> {
  label: string
  r: number
  sub: string
  /** Its next timer; both are 0 without one. */
  setAt: number
  dueAt: number
}

const ServerUnit = memo(function ServerUnit({ id, label, leads, term, x, y, r, sub, setAt, dueAt }: UnitProps) {
  const color = term === null ? 'var(--blue)' : hueColor(term)
  return (
    <Move x={x} y={y}>
      <Server id={id} label={label} spot={{ x: 0, y: 0, r }}>
        <g transform={`translate(0 ${r >= 32 ? -8 : r * 0.15})`}>
          <rect x={-r * 0.85} y={r * 0.69} width={r * 1.7} height={r * 0.13} rx={3} fill="var(--scene-wood)" />
          <Machine size={r * 1.42} text={r < 26 ? '' : id} face="calm" crowned={leads} filled={leads} color={color} />
        </g>
        <Label text={sub} className="note" y={r * 0.82 + 4} size={14} />
        {dueAt > 0 && (
          <g transform={`translate(${-r * 0.56} ${-r * 0.71 - (r >= 32 ? 19 : 2)})`}>
            <Arc radius={6} dueAt={dueAt} full={Math.max(1, dueAt - setAt)} color="var(--dim)" />
          </g>
        )}
      </Server>
    </Move>
  )
})
