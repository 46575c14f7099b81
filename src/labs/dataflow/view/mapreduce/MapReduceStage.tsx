import { type Flying, plural } from '../../../../kit/index.ts'
import {
  type Box,
  curved,
  fitLine,
  Outdoors,
  Tree,
  inset,
  Label,
  type LabProps,
  type Look,
  pathOf,
  type Room,
  row,
  Scene,
  StagePart,
  useIsFreePlay,
  useShows,
} from '../../../../ui/index.ts'
import { isWordCount } from '../../protocol/batch/functions.ts'
import type { FlowView, MachineView, TaskView } from '../../view-model/view-types.ts'
import { Ada, Robot } from '../parts/Cast.tsx'
import { least, taskColor } from '../parts/layout.ts'
import { Plank, Stilts, Way } from '../parts/marks.tsx'
import { Paper } from '../parts/Paper.tsx'
import { type Copy, type File, Shelf, Tray } from './Desk.tsx'
import { type JobLayout, layout, layoutWithGaps } from './layout.ts'
import { Reducer } from './Reducer.tsx'
import { hasFetched } from './shuffle.ts'
import { TaskTable } from './TaskTable.tsx'
import { factsOf } from '../../view-model/message-facts.ts'

/** With more blocks than this, a copy shows only its number. */
const FEW_BLOCKS = 6

export function MapReduceStage(props: LabProps<FlowView>) {
  const { view } = props
  const only = useShows('other-words') ? null : view.followed.word
  const { word, task } = view.followed
  const hasTable = useShows('table', false)
  const under = (laid: JobLayout, room: Room) => (
    <>
      <Field layout={laid} room={room} />
      <StagePart name="reducers">
        <Shuffle view={view} layout={laid} only={only} />
      </StagePart>
    </>
  )
  return (
    <Scene
      {...props}
      {...{ least, under }}
      layout={useIsFreePlay() ? layoutWithGaps : layout}
      label="Workers map blocks of a text, and reducers add up the words"
      message={(flight, laid) => lookOf(flight, { view, layout: laid, only })}
    >
      {(laid, { narrow, height }) => (
        <>
          <StagePart name="table" usually={false}>
            <TaskTable box={laid.paper} maps={mapsOf(view)} />
          </StagePart>
          <StagePart name="input" usually={!hasTable}>
            <Paper box={laid.paper} lines={view.page} of={view.lines} word={word} color={taskColor(task)} />
          </StagePart>
          <Workers view={view} layout={laid} only={only} />
          <StagePart name="reducers">
            <Reducers view={view} layout={laid} only={only} />
            <HashRule view={view} layout={laid} only={only} />
          </StagePart>
          <StagePart name="crew">
            <Robot view={view} id="m1" title="master" color="var(--gold)" />
            <Ada
              side={narrow ? 'left' : 'above'}
              idle={narrow || height < 370 || !isWordCount(view) ? undefined : remarkOf(view)}
            />
          </StagePart>
        </>
      )}
    </Scene>
  )
}

type Drawn = { view: FlowView; layout: JobLayout; only: string | null }

/** The workers' platforms stand in a field. Trees fill it while there are no reducers. */
function Field({ layout: { reducers, desks, main }, room }: { layout: JobLayout; room: Room }) {
  const horizon = reducers.y + reducers.height * 0.2
  const first = [...desks.values()][0]?.plank
  const deck = first && { x: main.x - 4, y: first.y, width: main.width + 8 }
  const isEmpty = !useShows('reducers')
  return (
    <>
      <Outdoors {...room} horizon={horizon} hills={room.height * 0.24} />
      {deck && !room.narrow && (
        <>
          <Stilts {...deck} ground={horizon + 14} />
          <Plank {...deck} />
        </>
      )}
      {isEmpty &&
        [...desks].map(([id, { plank }], i) => {
          const [across, down, shape] = i % 2 === 0 ? ([0.4, 0.3, 'round'] as const) : ([0.62, 0.5, 'slim'] as const)
          const foot = { x: plank.x + plank.width * across, y: horizon + reducers.height * down }
          return <Tree key={id} {...foot} size={reducers.height / 105} shape={shape} />
        })}
    </>
  )
}

function remarkOf({ followed: { word, count }, finished }: FlowView): string {
  const short = fitLine(word, 80, 14)
  return finished ? `“${short}”: ${plural(count, 'time')}` : `How many “${short}”?`
}

const mapsOf = ({ tasks }: FlowView) => tasks.filter(({ stage }) => stage === 'map')
const reducerBoxes = ({ reducers }: JobLayout, view: FlowView): Box[] =>
  row(reducers, view.reducers, 400).map((box) => inset(box, box.width > 190 ? 10 : 2, 0))

function Reducers({ view, layout: laid, only }: Drawn) {
  const most = Math.max(...view.tallies.map(({ truth }) => truth))
  return reducerBoxes(laid, view).map((box, part) => {
    const task = view.tasks.find((one) => one.stage === 'reduce' && one.part === part)
    const { state = 'waiting', worker = null, inputs = [], runs = 0, copies = [] } = task ?? {}
    const tallies = view.tallies.filter((one) => one.task === part && one.word === (only ?? one.word)).slice(0, 7)
    return <Reducer key={box.x} {...{ box, part, tallies, most, state, worker, inputs, runs, copies }} />
  })
}

function Workers({ view, layout: { desks, main, headings }, only }: Drawn) {
  const maps = mapsOf(view)
  const workers = view.machines.flatMap((machine) => {
    const desk = desks.get(machine.id)
    return desk === undefined ? [] : [{ ...machine, ...desk, files: filesOf(machine, maps) }]
  })
  const hasSpares = workers.some((worker) => copiesOf(worker, view, maps).some(({ use }) => use === 'spare'))
  const onShelves = hasSpares ? 'Yellow: copies that can be mapped again' : 'Input: each block is on three workers'
  const isBusy = (files: readonly File[]) => files.some(({ state }) => state === 'running')
  const heading = (text: string, y: number) => (
    <Label text={text} x={main.x + 24} y={y} anchor="start" size={14} weight={600} />
  )
  return (
    <>
      {workers.map(({ id, plank, robot, files }) => (
        <g key={id}>
          <Plank {...plank} />
          <Robot view={view} id={id} at={robot} face={isBusy(files) ? 'calling' : 'calm'} />
        </g>
      ))}
      <StagePart name="shelves">
        {heading(onShelves, headings[0])}
        {workers.map((worker) => (
          <g key={worker.id} opacity={worker.status === 'down' ? 0.4 : 1}>
            <Shelf box={worker.shelf} copies={copiesOf(worker, view, maps)} />
          </g>
        ))}
      </StagePart>
      <StagePart name="trays">
        {heading('Map output: only on the worker’s own disk', headings[1])}
        {workers.map(({ id, tray, files }) => (
          <Tray key={id} box={tray} files={files} only={only} />
        ))}
      </StagePart>
    </>
  )
}

function copiesOf({ id, blocks, status, isCutOff }: MachineView, view: FlowView, maps: readonly TaskView[]): Copy[] {
  return blocks.map((block) => {
    const { state, worker } = maps[block] ?? {}
    const isOwn = worker === id && (state === 'running' || state === 'done')
    const isSpare = state === 'lost' && status === 'up' && !isCutOff && view.job?.done === false
    const text = view.blocks.length <= FEW_BLOCKS ? (view.blocks[block]?.text ?? '') : null
    return { block, text, use: isOwn ? state : isSpare ? 'spare' : 'none' }
  })
}

/** Lost output stays in its tray, also after its map has run again elsewhere. */
function filesOf({ id }: MachineView, maps: readonly TaskView[]): File[] {
  return maps.flatMap(({ part, state, worker, lostOn, sizes, pairs }): File[] => {
    if (worker === id && state !== 'waiting')
      return [{ part, state, sizes, pairs, isAgain: lostOn !== null && state !== 'lost' }]
    return lostOn === id ? [{ part, state: 'lost', sizes: [], pairs: [], isAgain: false }] : []
  })
}

function routeOf(laid: JobLayout, view: FlowView, from: string, part: number) {
  const tray = laid.desks.get(from)?.tray
  const card = reducerBoxes(laid, view)[part]
  if (tray === undefined || card === undefined) return undefined
  const start = { x: tray.x + (tray.width * (part + 0.5)) / view.reducers, y: tray.y + tray.height }
  const share = (tray.x + tray.width / 2 - laid.main.x) / laid.main.width
  return curved(start, { x: card.x + card.width * (0.2 + 0.6 * share), y: card.y }, 'y')
}

/** Why the followed word goes to its reducer, until the first of its pairs is there. */
function HashRule({ view, layout: laid, only }: Drawn) {
  const box = reducerBoxes(laid, view)[view.followed.task]
  if (only === null || box === undefined || view.tallies.some(({ word, count }) => word === only && count > 0))
    return null
  const text = `hash(${only}) mod ${view.reducers} = ${view.followed.task}`
  const below = inset({ ...box, y: box.y + 13 }, 5)
  return <Label text={text} box={below} lines={2} size={box.width > 240 ? 19 : 15} weight={700} />
}

/** The ways from each tray to each reducer. A way is dotted until the reducer has fetched its pairs. */
function Shuffle({ view, layout: laid, only }: Drawn) {
  const sources = new Set(
    mapsOf(view).flatMap(({ state, worker, pairs }) =>
      state === 'done' && worker !== null && (only === null || pairs.some(({ word }) => word === only)) ? worker : [],
    ),
  )
  const parts = only === null ? [0, 1, 2].slice(0, view.reducers) : [view.followed.task]
  return [...sources].flatMap((id) =>
    parts.map((part) => {
      const route = routeOf(laid, view, id, part)
      const isDotted = !hasFetched(view.tasks, part, id)
      return route && <Way key={`${id} ${part}`} d={pathOf(route)} color={taskColor(part)} isDotted={isDotted} />
    }),
  )
}

const QUIET = new Set(['Heartbeat', 'Run', 'Done', 'Kill', 'Pull', 'PullFailed', 'Written', 'Write'])

function lookOf({ type, facts, payload, from }: Flying, { view, layout: laid, only }: Drawn): Look | null {
  const { stage, task: part, word } = factsOf({ facts })
  if (stage !== 'map' || part === undefined) return QUIET.has(type) ? null : { color: 'var(--dim)' }
  if (only !== null && word !== only) return null
  return { text: payload ?? undefined, color: taskColor(part), route: routeOf(laid, view, from, part) }
}
