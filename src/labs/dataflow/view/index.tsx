import {
  type Action,
  type Column,
  DataTable,
  type LabProps,
  type LabView,
  type Offers,
  onDemand,
  Section,
  usePicture,
} from '../../../ui/index.ts'
import type { FlowView, MachineView } from '../view-model/view-types.ts'
import { MapReduceStage } from './mapreduce/MapReduceStage.tsx'
import { describe } from './describe.ts'
import { Result } from './Result.tsx'
import { TupleDropper } from './TupleDropper.tsx'
import './dataflow.css'

const OwnText = onDemand<LabProps<FlowView> & { close(): void }>(async () => (await import('./OwnText.tsx')).OwnText)
const Race = onDemand(async () => (await import('./mapreduce/Race.tsx')).Race)
const Functions = onDemand(async () => (await import('./mapreduce/Functions.tsx')).Functions)
const Passes = onDemand(async () => (await import('./spark/Passes.tsx')).Passes)
const STAGES = {
  mapreduce: MapReduceStage,
  rdd: onDemand(async () => (await import('./spark/SparkStage.tsx')).SparkStage),
  stream: onDemand(async () => (await import('./storm/StormStage.tsx')).StormStage),
  lambda: onDemand(async () => (await import('./lambda/LambdaStage.tsx')).LambdaStage),
}

const offers: Offers<FlowView> = ({ machines, system, hosts }, id) => {
  const machine = machines.find((one) => one.id === id && one.rack !== null)
  if (machine === undefined) return []
  const disabled = machine.status === 'up' ? null : `${id} is ${machine.status}`
  const offer = (label: string, action: { type: string; factor?: number }): Action => ({
    id: action.type,
    label,
    disabled,
    command: { type: 'act', process: id, action },
  })
  const [pace, factor] = machine.slowdown > 1 ? ['at full speed', 1] : ['10 times slower', 10]
  if (system !== 'stream') return [[offer(`Run tasks ${pace}`, { type: 'throttle', factor })]]
  const runs = (name: string) => Object.keys(hosts).some((task) => task.startsWith(name) && hosts[task] === id)
  return [
    [
      offer('Crash only its worker process', { type: 'killWorker' }),
      ...(runs('count') ? [offer('Fail the next tuple', { type: 'failTuple' })] : []),
      ...(runs('spout') ? [offer('Order all count tasks to clear', { type: 'clear' })] : []),
    ],
  ]
}

export const view: LabView<FlowView> = {
  Stage,
  popovers: { text: OwnText, result: Result },
  Companion: TupleDropper,
  describe: (shown, _world, id) => describe(shown, id),
  page: { noun: { one: 'worker', many: 'workers' } },
  panels: [
    { id: 'counts', title: 'Counts', Component: Counts },
    { id: 'blocks', title: 'Blocks', Component: Blocks },
  ],
  legend: async () => (await import('./legend.tsx')).legend,
  actions: async () => offers,
}

function Stage(props: LabProps<FlowView>) {
  const { system, machines } = props.view
  // The bars show neither the master nor a cut.
  const isWhole = machines[0]?.status === 'up' && props.world.cuts.length === 0
  const picture = usePicture() ?? (isWhole && machines.some(({ slowdown }) => slowdown > 1) ? 'race' : null)
  if (system === 'mapreduce' && picture === 'functions') return <Functions {...props} />
  if (system === 'rdd' && picture === 'passes') return <Passes {...props} />
  const Picture = system === 'mapreduce' && picture === 'race' ? Race : STAGES[system]
  return <Picture {...props} />
}

function Counts(props: LabProps<FlowView>) {
  const { system, reported, hosts } = props.view
  return (
    <Section>
      {system === 'stream' && (
        <p>
          The total bolt on {hosts['total']} has heard of {reported} words. Each count task reports its sum once a
          second.
        </p>
      )}
      <Result {...props} />
    </Section>
  )
}

const numbered = (parts: readonly number[]) =>
  parts
    .map((part) => part + 1)
    .toSorted((a, b) => a - b)
    .join(', ')

const BLOCKS: readonly Column<MachineView>[] = [
  { title: 'Worker', cell: ({ id }) => id },
  { title: 'rack', cell: ({ rack }) => (rack ?? 0) + 1 },
  { title: 'blocks on disk', cell: ({ blocks }) => numbered(blocks) },
  { title: 'cached', cell: ({ cached }) => numbered(cached) },
]

function Blocks({ view: { machines } }: LabProps<FlowView>) {
  return (
    <Section title="Replicas in HDFS">
      <DataTable columns={BLOCKS} rows={machines.filter(({ rack }) => rack !== null)} />
    </Section>
  )
}
