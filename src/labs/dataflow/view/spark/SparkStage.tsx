import type { Flying } from '../../../../kit/index.ts'
import {
  type Box,
  curved,
  type LabProps,
  type Look,
  middleOf,
  type Room,
  Scene,
  StagePart,
  useIsFreePlay,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { Ada, Robot } from '../parts/Cast.tsx'
import { least } from '../parts/layout.ts'
import { Dependency, Handovers, Trails, Yard } from './Yard.tsx'
import { firstTasks, isRedone, keptOf, partitionsOf, workerColor } from './partitions.ts'
import { cellsOf, layoutOf, type SparkLayout, type Step } from './layout.ts'
import { factsOf } from '../../view-model/message-facts.ts'
import { Code } from './Code.tsx'
import { Notes } from './Notes.tsx'
import { Lineage, Result, Row } from './Rows.tsx'

export function SparkStage(props: LabProps<FlowView>) {
  const { view } = props
  const program = view.job?.program ?? 'collect'
  const contentsOf = useShows('passed') ? partitionsOf : keptOf
  const isFreePlay = useIsFreePlay()
  const layout = useLayout(layoutOf, program, isFreePlay)
  const statesOf = (step: Step) => partitionsOf(view, step).map(({ state }) => state)
  const under = (laid: SparkLayout, room: Room) => (
    <>
      <Yard view={view} layout={laid} room={room} />
      <Handovers view={view} layout={laid} />
      <Dependency view={view} layout={laid} />
      <Lineage rows={laid.rows.map(({ step, box }) => ({ step, box, states: statesOf(step) }))} />
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, least, under }}
      label="A Spark program and its partitions"
      message={(flight, laid) => lookOf(flight, laid, view)}
    >
      {(laid, { narrow }) => (
        <>
          <Workers view={view} layout={laid} />
          <StagePart name="code">
            <Code view={view} layout={laid} />
          </StagePart>
          <Notes view={view} layout={laid} />
          {laid.rows.map(({ step, box }) =>
            step === 'result' ? (
              <StagePart key={step} name="result">
                <Result view={view} box={box} />
              </StagePart>
            ) : (
              <Row key={step} step={step} box={box} partitions={contentsOf(view, step)} hasNames={isFreePlay} />
            ),
          )}
          <Trails view={view} layout={laid} />
          <StagePart name="crew">
            <Robot view={view} id="m1" title={narrow ? undefined : 'master'} color="var(--gold)" />
            <Ada side="right" />
          </StagePart>
        </>
      )}
    </Scene>
  )
}

/** A crashed worker stands aside when another takes over the column below it. */
function Workers({ view, layout: { spots, rows, program } }: { view: FlowView; layout: SparkLayout }) {
  const tasks = firstTasks(view)
  const hasRoom = program !== null || !spots.has('m1')
  const workers = view.machines.filter(({ rack }) => rack !== null)
  const { width = 0 } = cellsOf(rows[0]?.box as Box, workers.length)[0] ?? {}
  return workers.map(({ id, status }, i) => {
    const spot = spots.get(id)
    const below = tasks.length === workers.length ? tasks[i] : undefined
    if (spot === undefined || !('r' in spot)) return null
    const isAside = hasRoom && status === 'down' && below !== undefined && isRedone(view, below)
    const isBusy = view.tasks.some(({ worker, state }) => worker === id && state === 'running')
    const at = { ...spot, x: spot.x + (isAside ? Math.max(0, width / 2 - spot.r - 4) : 0) }
    return <Robot key={id} {...{ view, id, at }} color={workerColor(id)} face={isBusy ? 'calling' : 'calm'} />
  })
}

function lookOf({ facts, hue, from }: Flying, { rows }: SparkLayout, view: FlowView): Look | null {
  const { stage, task: part } = factsOf({ facts })
  const i = rows.findIndex(({ step }) => step === stage)
  const above = rows[i]
  const below = rows[i + 1]
  if (above === undefined || below === undefined) return null
  const source = cellsOf(above.box, partitionsOf(view, above.step).length)[hue ?? 0]
  const target = cellsOf(below.box, partitionsOf(view, below.step).length)[Number(part)]
  if (source === undefined || target === undefined) return null
  return {
    color: workerColor(from),
    route: curved({ x: middleOf(source).x, y: source.y + source.height }, { x: middleOf(target).x, y: target.y }, 'y'),
  }
}
