import { instantAt, type World } from '../../../kit/index.ts'
import { reduceRows } from '../protocol/batch/functions.ts'
import { lastStage, PARENT, tasksOf } from '../protocol/batch/jobs.ts'
import { blockSize, fileName } from '../protocol/batch/tasks.ts'
import { isBatch, MASTER } from '../protocol/config.ts'
import type { Job, Placed, Task } from '../protocol/state.ts'
import type { Flow } from '../types.ts'
import { masterOf, resultIn, workerOf } from './states.ts'
import type { Pair, Pass, Span, TaskView } from './view-types.ts'

const MOST_PAIRS = 3

/** During a job, these are the pairs that the reducers have fetched. */
export function countsSoFar(world: World<Flow>, job: Job | null): ReadonlyMap<string, number> {
  if (!isBatch(world.config) || job === null || job.done) return resultIn(world)
  const counts = new Map(resultIn(world))
  for (const task of tasksOf(job, lastStage(job)))
    for (const rows of inputsOf(world, task)?.values() ?? []) reduceRows(world.config, rows, counts)
  return counts
}

/** The inputs of a task's first attempt, also while its result travels to the master. */
function inputsOf(world: World<Flow>, { running: [first], doneOn }: Task) {
  const worker = first === undefined || doneOn !== null ? null : workerOf(world, first.worker)
  const done = worker?.finished.get(first?.id ?? 0)
  return done === undefined ? worker?.attempts.get(first?.id ?? 0)?.got : new Map([[-1, done.rows]])
}

/** Its `pairs` are the first few for each reducer, and those of the followed word. */
export function taskOf(world: World<Flow>, job: Job, task: Task, followed: string): TaskView {
  const { stage, part, runs, lostOn, doneOn, running } = task
  const fileOf = (one: Task) =>
    workerOf(world, one.doneOn ?? '')?.files.get(fileName(world.config, job.id, one.stage, one.part))
  const isLost = (one: Task) =>
    one.stage !== lastStage(job) &&
    (one.doneOn === null ? one.lostOn !== null && one.running.length === 0 : fileOf(one) === undefined)
  const got = inputsOf(world, task)
  const worker = doneOn ?? running[0]?.worker ?? lostOn
  const isDown = doneOn === null && worker !== null && world.status(worker) === 'down'
  const listed = doneOn === null ? (running.length > 0 ? 'running' : 'waiting') : 'done'
  const output = fileOf(task) ?? [task.rows]
  return {
    stage,
    part,
    state: isLost(task) || isDown ? 'lost' : listed,
    listed,
    worker,
    lostOn,
    runs,
    doneAt: doneOn === null || runs === 0 ? null : instantAt(world.clock(MASTER), task.doneAt),
    inputs: tasksOf(job, PARENT[stage]).map((parent) => {
      if (doneOn !== null || got?.has(parent.part) || got?.has(-1)) return 'in'
      return isLost(parent) ? 'lost' : 'waiting'
    }),
    sizes: output.map((rows) => rows.length),
    pairs: output.flatMap((rows, to) =>
      rows
        .filter(([word], i) => i < MOST_PAIRS || word === followed)
        .map(([word, count]): Pair => ({ word, count, task: to })),
    ),
    spans: spansOf(world, job, task),
    copies: copiesOf(world, task),
  }
}

function copiesOf(world: World<Flow>, { output }: Task): TaskView['copies'] {
  if (output === null) return []
  return world.ids('server').flatMap((id) => {
    const disk = world.durable(id)
    const saved = world.unsynced(id) === 0 ? (workerOf(world, id) ?? disk) : disk
    const blocks = saved?.kind === 'worker' ? saved.blocks : []
    return blocks.includes(output) ? { id, isDown: world.status(id) === 'down' } : []
  })
}

function spansOf(world: World<Flow>, job: Job, task: Task): Span[] {
  const { running, beaten = [], doneOn, doneAt, took, runs, part } = task
  const won = doneOn === null || runs === 0 ? [] : [{ worker: doneOn, since: doneAt - took }]
  const first = Math.min(...[...running, ...beaten, ...won].map(({ since }) => since))
  const length = world.config.blockTime * blockSize(world.config, part)
  const spanOf =
    (state: Span['state']) =>
    ({ worker, since }: Pick<Placed, 'worker' | 'since'>): Span => ({
      worker,
      since: since - job.since,
      until: state === 'running' ? null : doneAt - job.since,
      due: since - job.since + length * (workerOf(world, worker)?.slowdown ?? 1),
      state,
      isBackup: since > first,
    })
  return [
    ...running.map(spanOf('running')),
    ...(won.length > 0 ? beaten : []).map(spanOf('killed')),
    ...won.map(spanOf('won')),
  ]
}

export const ageOf = (world: World<Flow>, { done, tasks, since }: Job): number =>
  (done ? Math.max(since, ...tasks.map(({ doneAt }) => doneAt)) : world.now) - since

export function passesOf(world: World<Flow>): Pass[] {
  const master = masterOf(world)
  return master?.job ? [...master.earlierJobs, master.job].map((job) => passOf(world, job)) : []
}

const passOf = (world: World<Flow>, job: Job): Pass => ({
  id: job.id,
  age: ageOf(world, job),
  reads: job.tasks
    .filter(({ stage, runs }) => PARENT[stage] === undefined && runs > 0)
    .map(({ part, read, took, doneOn, running, lostOn }) => ({
      part,
      worker: doneOn ?? running[0]?.worker ?? lostOn,
      from: read,
      took: read === null ? ageOf(world, job) : took,
    })),
})
