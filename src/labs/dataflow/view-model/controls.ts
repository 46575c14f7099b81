import {
  acts,
  asks,
  type ButtonControl,
  configures,
  type ControlContext,
  type Controls,
  crashButton,
  deciding,
  restartButton,
  type WorldView,
} from '../../../kit/index.ts'
import type { Program } from '../protocol/messages.ts'
import type { FlowView } from './view-types.ts'

/** The worker that the dock offers to crash or to slow down. Every cluster has it, and it runs no reducer at first. */
const SUGGESTED = 'w4'

export const controls = (view: FlowView, context: ControlContext): Controls => [
  ...{ mapreduce, rdd, stream, lambda }[view.system](view, context),
  context.mayBegin && { id: 'text', label: 'Text', popover: { label: 'Count your own text' } },
  { id: 'result', label: 'Result', popover: { label: 'The whole result' } },
]

function mapreduce(view: FlowView): Controls {
  const isSlow = view.machines.some(({ id, slowdown }) => id === SUGGESTED && slowdown > 1)
  return [
    { ...runJob(view, 'collect', 'Count again'), short: 'Count' },
    crash(view),
    {
      ...deciding('switch', 'slow', `Slow ${SUGGESTED}`),
      on: isSlow,
      disabled: statusOf(view) === 'up' ? null : `${SUGGESTED} is ${statusOf(view)}`,
      ...acts(SUGGESTED, { type: 'throttle', factor: isSlow ? 1 : 10 }),
    },
  ]
}

const rdd = (view: FlowView): Controls => [
  {
    ...runJob(view, 'collect', 'Collect'),
    title: 'Fetch the count of each word',
    primary: view.tasks.some(({ state }) => state === 'lost'),
    popover: { label: 'Other actions', controls: [runJob(view, 'count', 'Count all words, without a shuffle')] },
  },
  crash(view),
]

const stream = (view: FlowView, context: ControlContext): Controls => [
  dropOrReplay(view, context),
  { id: 'find', label: 'Ask for a count', place: 'more', ...find(view.followed.word) },
]

function lambda(view: FlowView, context: ControlContext): Controls {
  const { keepCapitals } = view
  return [
    { ...runJob(view, 'collect', 'Run the batch'), short: 'Batch', primary: view.lambda.error !== 0 && !keepCapitals },
    { ...dropOrReplay(view, context), place: 'more' },
    {
      ...deciding('switch', keepCapitals ? 'fix-bug' : 'deploy-bug', 'Buggy code'),
      on: keepCapitals,
      ...configures({ keepCapitals: !keepCapitals }),
    },
  ]
}

export const find = (word: string) => asks('c1', { type: 'find', word })

const runJob = ({ job, machines }: FlowView, program: Program, label: string): ButtonControl => ({
  id: program,
  label,
  disabled:
    machines[0]?.status !== 'up' ? 'the master is not running' : job?.done === false ? 'a job is running' : null,
  ...acts('m1', { type: 'run', program }),
})

const statusOf = ({ machines }: FlowView) => machines.find(({ id }) => id === SUGGESTED)?.status
const crash = (view: FlowView): ButtonControl =>
  statusOf(view) === 'down' ? restartButton(SUGGESTED) : crashButton(SUGGESTED)

/** The middle one, so that its neighbours arrive. */
export function tupleInFlight({ flights }: WorldView): string | undefined {
  const words = flights.filter(({ type }) => type === 'Word')
  return words[words.length >> 1]?.id
}

/** With no tuple in flight, the input `drop` asks the view to wait for one. */
function dropOrReplay({ line, hosts, finished }: FlowView, { world, inputs }: ControlContext): ButtonControl {
  if (line?.tuples.some(({ state }) => state === 'lost'))
    return {
      id: 'replay',
      label: 'Replay the line',
      short: 'Replay',
      primary: true,
      ...acts(hosts['spout'] ?? '', { type: 'replay' }),
    }
  const id = tupleInFlight(world)
  const waits = inputs['drop'] !== undefined
  return {
    id: 'drop',
    label: 'Drop a word',
    short: 'Drop',
    uses: 'message',
    on: waits,
    disabled: finished ? 'the text has ended' : null,
    ...(id === undefined
      ? { inputs: { drop: waits ? undefined : 'next' } }
      : { commands: [{ type: 'message', id, do: 'drop' }] }),
  }
}
