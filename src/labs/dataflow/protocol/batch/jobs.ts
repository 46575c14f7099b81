import type { FlowEnv } from '../../types.ts'
import { STORE } from '../config.ts'
import type { Of, Program, Stage } from '../messages.ts'
import type { Job, Master, Task } from '../state.ts'
import { LINES_PER_BLOCK } from '../text/corpus.ts'
import { commonestFirst, type Row, totalOf } from '../text/words.ts'

export const STAGES: Record<Program, readonly Stage[]> = {
  count: ['count'],
  collect: ['map', 'reduce'],
  top: ['map', 'reduce', 'sort'],
}
export const PARENT: Partial<Record<Stage, Stage>> = { reduce: 'map', sort: 'reduce' }

export const tasksOf = (job: Job, stage: Stage | undefined): Task[] => job.tasks.filter((task) => task.stage === stage)
export const lastStage = (job: Job): Stage => STAGES[job.program].at(-1) as Stage
export const resultOf = (job: Job): Row[] => tasksOf(job, lastStage(job)).flatMap(({ rows }) => rows)

export function submit(self: Master, program: Program, lines: number, env: FlowEnv): void {
  const { system, reducers } = env.config
  const blocks = Math.ceil(lines / LINES_PER_BLOCK)
  const parts = { count: blocks, map: blocks, reduce: reducers, sort: 1 }
  // Spark keeps shuffle files, so a later action skips the maps whose output still exists.
  const kept = system === 'rdd' && self.job !== null ? tasksOf(self.job, 'map') : []
  const stages = program === 'count' && kept.length > 0 ? (['map', 'count'] as const) : STAGES[program]
  const tasks = stages.flatMap((stage) =>
    Array.from({ length: parts[stage] }, (_, part): Task => {
      const doneOn = stage === 'map' ? (kept[part]?.doneOn ?? null) : null
      return { stage, part, running: [], doneOn, lostOn: null, runs: 0, took: 0, waitingSince: env.elapsed(), rows: [] }
    }),
  )
  const keepCapitals = system === 'lambda' && env.config.keepCapitals
  self.job = { id: ++self.jobs, program, lines, keepCapitals, startedAt: env.now(), tasks, done: false }
  const skipped = program === 'count' ? 0 : tasks.filter(({ doneOn }) => doneOn !== null).length
  env.note({ type: 'submitted', job: self.jobs, program, stages: STAGES[program].length, skipped })
}

/** The first attempt to finish wins. Only its output is committed. */
export function onDone({ job }: Master, from: string, done: Of<'Done'>, env: FlowEnv): void {
  if (job?.id !== done.job) return
  const task = tasksOf(job, done.stage)[done.part]
  const attempt = task?.running.find(({ id }) => id === done.attempt)
  if (task === undefined || attempt === undefined) return
  const isLast = task.stage === lastStage(job)
  task.running = task.running.filter((other) => other !== attempt)
  if (!isLast || !env.config.mistakes.commitUnasked) {
    for (const { id, worker } of task.running) env.send(worker, { type: 'Kill', attempt: id })
    task.running = []
  }
  task.doneOn = from
  task.took = env.elapsed() - attempt.since
  if (!isLast) return
  task.rows = [...task.rows, ...done.rows]
  env.note({ type: 'committed', job: job.id, stage: task.stage, part: task.part })
  if (!job.done && tasksOf(job, task.stage).every(({ doneOn }) => doneOn !== null)) finish(job, env)
}

function finish(job: Job, env: FlowEnv): void {
  job.done = true
  for (const task of job.tasks) if (task.stage !== lastStage(job)) task.running = []
  const rows = resultOf(job)
  const commonest = job.program === 'count' ? [] : commonestFirst(rows).slice(0, 5)
  env.note({ type: 'jobDone', job: job.id, took: env.now() - job.startedAt, words: totalOf(rows), commonest })
  if (env.config.system !== 'lambda') return
  env.send(STORE, { type: 'BatchView', job: job.id, lines: job.lines, startedAt: job.startedAt, rows })
  env.setTimer('submit', env.config.batchEvery)
}

export function onPullFailed(self: Master, { attempt, source, holder }: Of<'PullFailed'>, env: FlowEnv): void {
  const asker = self.job?.tasks.find(({ running }) => running.some(({ id }) => id === attempt))
  if (self.job === null || asker === undefined) return
  const parent = tasksOf(self.job, PARENT[asker.stage])[source]
  // A task that cannot read its block starts again.
  if (parent === undefined) asker.running = asker.running.filter(({ id }) => id !== attempt)
  if (parent?.doneOn !== holder) return
  env.note({ type: 'pullFailed', holder, stage: parent.stage, part: source })
  loseOutput(self, holder, env)
}

/** Shuffle files are on the worker's own disk, so they are lost with it. Committed output is not. */
export function loseOutput({ job }: Master, worker: string, env: FlowEnv): void {
  if (job === null || env.config.mistakes.trustDeadDisks) return
  if (job.done && env.config.system !== 'rdd') return
  const lost = job.tasks.filter(({ doneOn, stage }) => doneOn === worker && stage !== lastStage(job))
  for (const task of lost) Object.assign(task, { doneOn: null, lostOn: worker, waitingSince: env.elapsed() })
  if (lost.length > 0) env.note({ type: 'outputLost', worker, tasks: lost.map(({ stage, part }) => ({ stage, part })) })
}
