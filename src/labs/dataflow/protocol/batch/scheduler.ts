import type { FlowEnv } from '../../types.ts'
import type { Run } from '../messages.ts'
import type { Job, Master, Task } from '../state.ts'
import { rackOf, readersOf } from './hdfs.ts'
import { lastStage, PARENT, STAGES, tasksOf } from './jobs.ts'

/** Starts the waiting tasks of the first unfinished stage, and then backup copies. */
export function schedule(self: Master, env: FlowEnv): void {
  const { job } = self
  if (job === null || job.done) return
  const stage = STAGES[job.program].find((one) => tasksOf(job, one).some(({ doneOn }) => doneOn === null))
  const tasks = tasksOf(job, stage)
  const open = tasks.filter(({ doneOn }) => doneOn === null)
  for (const task of open) if (task.running.length === 0) start(self, job, task, env)
  const { backup } = env.config
  if (backup === 'off' || open.some(({ running }) => running.length === 0)) return
  const times = tasks.flatMap(({ doneOn, took }) => (doneOn === null ? [] : [took])).toSorted((a, b) => a - b)
  const median = times.length < Math.floor(0.9 * tasks.length) ? undefined : times[times.length >> 1]
  for (const task of open) {
    const age = env.elapsed() - (task.running[0]?.since ?? 0)
    const isDue = backup === 'paper' || (median !== undefined && age > 3 * median)
    if (isDue && task.running.length === 1) start(self, job, task, env)
  }
}

function start(self: Master, job: Job, task: Task, env: FlowEnv): void {
  const worker = place(self, job, task, env)
  if (worker === undefined) return
  const [id, backup] = [++self.ids, task.running.length > 0]
  task.running = [...task.running, { id, worker, since: env.elapsed() }]
  const again = !backup && (task.runs > 0 || task.lostOn !== null)
  task.runs++
  env.note({ type: 'started', stage: task.stage, part: task.part, worker, again, backup })
  env.send(worker, runOf(self, job, task, { id, worker }))
}

/** Prefers a worker that has the data, then after a wait its rack, then any. Each stage has its own slots. */
function place(self: Master, job: Job, task: Task, env: FlowEnv): string | undefined {
  const busy = tasksOf(job, task.stage).flatMap(({ running }) => running.map(({ worker }) => worker))
  const load = (id: string) => busy.filter((worker) => worker === id).length + (id === task.lostOn ? 0.5 : 0)
  const live = [...self.peers.keys()].filter((id) => self.peers.get(id)?.lost === false)
  const free = live
    .filter((id) => load(id) < env.config.slots && !task.running.some(({ worker }) => worker === id))
    .toSorted((a, b) => load(a) - load(b))
  if (PARENT[task.stage] !== undefined) return free.find((id) => id !== task.lostOn) ?? free[0]
  const cachers = live.filter((id) => self.peers.get(id)?.cached.includes(task.part))
  const readers = readersOf(self, task.part)
  const holders = cachers.length > 0 ? cachers : readers
  const usable = free.filter((id) => id !== task.lostOn)
  const local = usable.find((id) => holders.includes(id))
  if (local !== undefined || readers.length === 0) return local
  const waited = env.elapsed() - task.waitingSince
  const workers = env.founders('server')
  const near = usable.find((id) => holders.some((holder) => rackOf(holder, workers) === rackOf(id, workers)))
  if (waited >= 2 * env.config.localityWait) return near ?? free[0]
  return waited >= env.config.localityWait ? near : undefined
}

export function runOf(self: Master, job: Job, { stage, part }: Task, attempt: { id: number; worker: string }): Run {
  const readers = readersOf(self, part).filter((id) => id !== attempt.worker)
  const sources =
    PARENT[stage] === undefined
      ? [readers[attempt.id % readers.length] ?? null]
      : tasksOf(job, PARENT[stage]).map(({ doneOn }) => doneOn)
  const { lines, keepCapitals } = job
  const isLast = stage === lastStage(job)
  return { type: 'Run', job: job.id, attempt: attempt.id, stage, part, isLast, lines, keepCapitals, sources }
}
