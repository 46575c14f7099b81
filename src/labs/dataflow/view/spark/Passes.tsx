import { seconds } from '../../../../kit/index.ts'
import {
  type Box,
  Card,
  column,
  Indoors,
  inset,
  Label,
  type LabProps,
  middleOf,
  Plate,
  type Room,
  row,
  Scene,
  type Standing,
} from '../../../../ui/index.ts'
import type { FlowView, Pass } from '../../view-model/view-types.ts'
import { Robot } from '../parts/Cast.tsx'
import { least, workersIn } from '../parts/layout.ts'
import { BRIGHT_CHALK, CHALK } from '../parts/marks.tsx'

const DISK = 'var(--blue)'
const MEMORY = 'var(--green)'
const HEADING = 34

function layout({ width, height, narrow }: Room, processes: readonly Standing[]) {
  const ids = workersIn(processes)
  const code = { x: 12, y: 10, width: width - 24, height: narrow ? 52 : 42 }
  const top = code.height + 20
  const left = narrow ? 122 : width * 0.25
  const chart = { x: left, y: top, width: width - left - 8, height: height - top - 10 }
  const x = narrow ? 52 : 100
  const cells = column({ x, y: top + HEADING, width: left - x - 8, height: chart.height - HEADING - 4 }, ids.length)
  const lanes = cells.map((box, i) => ({ id: ids[i] ?? '', box }))
  const spots = new Map(
    lanes.map(({ id, box }) => {
      const r = Math.min(box.height * 0.38, x * 0.36)
      return [id, { x: x / 2, y: middleOf(box).y + r * 0.2, r }]
    }),
  )
  return { spots, code, chart, lanes, heading: { x: (x + left - 8) / 2, y: top + HEADING / 2, width: left - x } }
}
type Lane = ReturnType<typeof layout>['lanes'][number]

/** A row for each worker: its cache, and its tasks in Spark's latest jobs, all on one time scale. */
export function Passes(props: LabProps<FlowView>) {
  const { view } = props
  const longest = Math.max(seconds(1), ...view.passes.map(({ age }) => age))
  return (
    <Scene
      {...props}
      {...{ layout, least }}
      label="The time of each pass over the words"
      message={() => null}
      under={(_, room) => <Indoors {...room} floor={room.height - 14} panels={0} />}
    >
      {({ code, chart, lanes, heading }, { narrow }) => (
        <>
          <Code view={view} box={code} narrow={narrow} />
          <Label {...heading} text={['Partitions in memory', 'Memory']} size={17} weight={700} />
          {lanes.map((lane) => (
            <Worker key={lane.id} view={view} {...lane} />
          ))}
          {row(chart, narrow ? 2 : 3).map((cell, i, { length }) => {
            const pass = view.passes.slice(-length)[i]
            return pass && <PassCard key={pass.id} {...{ pass, lanes, longest }} box={inset(cell, narrow ? 2 : 5, 0)} />
          })}
        </>
      )}
    </Scene>
  )
}

function Code({ view: { cache, job }, box, narrow }: { view: FlowView; box: Box; narrow: boolean }) {
  const [first, second] = (narrow ? column : row)(inset(box, 4), 2) as [Box, Box]
  const line = { className: 'mono', size: narrow ? 14 : box.width > 900 ? 19 : 16 }
  const words = `words = lines.flatMap(split)${cache ? '.cache' : ''}`
  const action = (job?.program ?? 'count') === 'count' ? 'words.count()' : 'sums.collect()'
  return (
    <>
      <rect className="df-board" {...box} rx={8} />
      <Label {...line} {...middleOf(first)} text={words} color={cache ? BRIGHT_CHALK : CHALK} />
      <Label {...line} {...middleOf(second)} text={`each pass: ${action}`} color={CHALK} />
    </>
  )
}

function Worker({ view, id, box }: Lane & { view: FlowView }) {
  const { cached = [], status } = view.machines.find((one) => one.id === id) ?? {}
  const tray = inset(box, 0, box.height * 0.16)
  const isLost = status === 'down'
  const empty = isLost ? { text: '✕ lost', color: 'var(--fault)' } : { text: 'none', color: 'var(--dim)' }
  const cells = row(inset(tray, 4), cached.length, 64)
  return (
    <>
      <Robot view={view} id={id} />
      <rect className={isLost ? 'df-lost' : 'df-jar'} {...tray} rx={8} />
      {cached.length === 0 && <Label {...empty} {...middleOf(tray)} size={16} />}
      {cached.map((part, i) => (
        <Tile key={part} box={inset(cells[i] as Box, 2)} color={MEMORY} text={[`${part + 1}`]} />
      ))}
    </>
  )
}

function Tile({ box, color, text }: { box: Box; color: string; text: readonly string[] }) {
  const words = box.height > 15 && box.width > 15 ? text : ''
  return <Plate box={box} rx={5} fill={color} text={words} size={box.height > 26 ? 18 : 14} color="var(--on-strong)" />
}

function PassCard({ pass, box, lanes, longest }: { pass: Pass; box: Box; lanes: readonly Lane[]; longest: number }) {
  const { x, width } = inset(box, box.width * 0.04, 0)
  const title = `Pass ${pass.id}: ${(pass.age / seconds(1)).toFixed(1)} s`
  return (
    <g>
      <Card {...box} rx={12} />
      <Label text={title} {...{ x, width }} y={box.y + 18} anchor="start" size={20} weight={700} />
      <path d={lanes.map((lane) => `M${x} ${lane.box.y}h${width}`).join('')} stroke="var(--line)" />
      {lanes.flatMap((lane) => {
        const reads = pass.reads.filter(({ worker }) => worker === lane.id)
        const cells = column(inset(lane.box, 0, lane.box.height * 0.08), reads.length, 44)
        return reads.map(({ part, from, took }, i) => {
          const bar = { ...inset(cells[i] as Box, 0, 1), x, width: (width * took) / longest }
          const name = `${part + 1}`
          const isCached = from === 'memory'
          const text = from === null || isCached ? [name] : [`partition ${name} from disk`, `${name} from disk`, name]
          const rest = { ...bar, x: x + bar.width + 6, width: width - bar.width - 6 }
          return (
            <g key={part}>
              <Tile box={bar} color={from === null ? 'var(--dim)' : isCached ? MEMORY : DISK} text={text} />
              {isCached && bar.height > 15 && (
                <Label text={['from memory', 'memory']} box={rest} anchor="start" size={17} color={MEMORY} />
              )}
            </g>
          )
        })
      })}
    </g>
  )
}
