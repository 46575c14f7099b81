import { ln } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { FlowEnv } from '../../types.ts'
import { type Config, isBatch, MASTER } from '../config.ts'
import type { Of, Run, Stage } from '../messages.ts'
import type { Attempt, Worker } from '../state.ts'
import { forward, OUTPUT } from './hdfs.ts'
import { PARENT } from './jobs.ts'
import { outputOf, partition } from './operators.ts'

const PARALLEL_PULLS = 2
const NEW_ATTEMPT = { heardAt: 0, failures: 0, pulling: [], endsAt: null, read: null, writing: null }

const isLate = (since: number, env: FlowEnv): boolean => env.elapsed() - since > env.config.lostAfter / 2

/** Spark's shuffle files outlive a job. */
export const fileName = ({ system }: Config, job: number, stage: Stage, part: number): string =>
  `${stage} ${part} of ${system === 'rdd' ? 0 : job}`

/** The master repeats `Run` with the current sources until the task is done. */
export function onRun(self: Worker, run: Run, env: FlowEnv): void {
  if (run.job < self.job) return
  if (run.job > self.job) {
    self.job = run.job
    self.finished.clear()
    self.attempts.clear()
    if (env.config.system !== 'rdd') self.files.clear()
  }
  const done = self.finished.get(run.attempt)
  if (done !== undefined) return env.send(MASTER, done)
  const known = self.attempts.get(run.attempt)
  const attempt: Attempt = known ?? { ...NEW_ATTEMPT, run, got: new Map() }
  const hasOtherSource =
    attempt.run.fromCache !== run.fromCache || (run.fromCache && attempt.run.sources[0] !== run.sources[0])
  Object.assign(attempt, { run, heardAt: env.elapsed() })
  self.attempts.set(run.attempt, attempt)
  if (attempt.writing !== null && mustWriteAgain(attempt.writing, run, env))
    return write(self, attempt, attempt.writing.done, env)
  if (attempt.endsAt !== null) return
  // A fetch from a worker that the master has given up is no failure.
  if (since2.givesUp(env))
    attempt.pulling = attempt.pulling.filter(({ source, holder }) => run.sources[source] === holder)
  if (PARENT[run.stage] === undefined && (known === undefined || since2.givesUp(env))) {
    unpersist(self, env)
    const isCached = self.cached.includes(run.part)
    const holder = !isCached && run.fromCache ? run.sources[0] : null
    const from = isCached || holder ? 'memory' : self.blocks.includes(run.part) ? 'disk' : 'network'
    if (from !== attempt.read || hasOtherSource)
      env.note({ type: 'read', from, stage: run.stage, part: run.part, ...(holder && { holder }) })
    attempt.read = from
    if (from !== 'network' && !holder) return compute(self, attempt, env)
  }
  pull(attempt, env)
}

function mustWriteAgain({ pipeline, since }: NonNullable<Attempt['writing']>, run: Run, env: FlowEnv): boolean {
  if (!since2.excludesFailedNodes(env)) return isLate(since, env)
  return pipeline.slice(1).join() !== run.pipeline?.join()
}

/** Empties the cache once it is switched off. */
export function unpersist(self: Worker, env: FlowEnv): void {
  if (since2.unpersists(env) && !env.config.cache) self.cached = []
}

function pull(attempt: Attempt, env: FlowEnv): void {
  const { sources, part, stage, job, fromCache, attempt: id } = attempt.run
  const parent = PARENT[stage]
  for (let i = 0; i < sources.length && attempt.endsAt === null && attempt.pulling.length < PARALLEL_PULLS; i++) {
    const source = (i + 7 * part) % sources.length
    const holder = sources[source] ?? null
    if (holder === null || attempt.got.has(source) || attempt.pulling.some((one) => one.source === source)) continue
    attempt.pulling = [...attempt.pulling, { source, holder, since: env.elapsed() }]
    const file = parent === undefined ? null : fileName(env.config, job, parent, source)
    if (holder === env.self) continue
    env.send(holder, { type: 'Pull', attempt: id, source, file, part, ...(fromCache && { fromCache }) })
  }
}

/** Reads the inputs that are on this worker's own disk. */
export function readLocally(self: Worker, env: FlowEnv): void {
  for (const attempt of self.attempts.values()) {
    const { job, stage, part, attempt: id } = attempt.run
    for (let isNew = true; isNew;) {
      const source = attempt.pulling.find(({ holder }) => holder === env.self)?.source ?? -1
      const file = fileName(env.config, job, PARENT[stage] ?? stage, source)
      const rows = self.files.get(file)?.[part]
      isNew = rows !== undefined
      if (rows !== undefined) onPart(self, { type: 'Part', attempt: id, source, file, part, rows }, env)
    }
  }
}

export function onPull(self: Worker, from: string, request: Of<'Pull'>, env: FlowEnv): void {
  const { fromCache, ...asked } = request
  const { file, part } = asked
  const rows =
    file === null
      ? (fromCache ? self.cached : self.blocks).includes(part)
        ? []
        : undefined
      : self.files.get(file)?.[part]
  if (rows !== undefined) env.send(from, { ...asked, type: 'Part', rows })
}

export function onPart(self: Worker, { attempt: id, source, rows }: Of<'Part'>, env: FlowEnv): void {
  const attempt = self.attempts.get(id)
  if (attempt === undefined || attempt.endsAt !== null) return
  attempt.pulling = attempt.pulling.filter((one) => one.source !== source)
  attempt.got = new Map(attempt.got).set(source, rows)
  if (attempt.got.size < attempt.run.sources.length) pull(attempt, env)
  else compute(self, attempt, env)
}

/** Reports the fetches and writes that have timed out. A waiting attempt ends when it hears nothing from the master. */
export function reportTimeouts(self: Worker, env: FlowEnv): void {
  for (const [id, attempt] of self.attempts) {
    const { writing, endsAt, heardAt } = attempt
    const late = attempt.pulling.filter(({ since }) => isLate(since, env))
    attempt.pulling = attempt.pulling.filter((one) => !late.includes(one))
    for (const { source, holder } of late) {
      const health = since2.givesUp(env) ? { failures: ++attempt.failures, fetched: attempt.got.size } : {}
      env.send(MASTER, { type: 'PullFailed', attempt: id, source, holder, ...health })
    }
    if (since2.excludesFailedNodes(env) && writing !== null && isLate(writing.since, env))
      env.send(MASTER, { type: 'WriteFailed', block: OUTPUT + id, pipeline: writing.pipeline })
    const isWaiting = endsAt === null || writing !== null
    const patience = env.config.lostAfter + env.config.heartbeat
    if (since2.givesUp(env) && isWaiting && env.elapsed() - heardAt > patience) self.attempts.delete(id)
  }
}

/** The size of a block, in usual blocks. */
export const blockSize = ({ system, largeBlock }: Config, part: number): number =>
  system === 'mapreduce' && largeBlock === part + 1 ? 10 : 1

function compute(self: Worker, attempt: Attempt, env: FlowEnv): void {
  const share = attempt.read === null ? 0.5 : attempt.read === 'memory' ? 0.2 : blockSize(env.config, attempt.run.part)
  attempt.pulling = since2.givesUp(env) ? [] : attempt.pulling
  const luck = env.config.randomTimes ? -ln(1 - env.random()) : 1
  const time = Math.max(1, Math.round(env.config.blockTime * share * self.slowdown * luck))
  attempt.endsAt = env.elapsed() + time
  env.setTimer(`task ${attempt.run.attempt}`, time)
}

/** Changes the worker's speed, also for the tasks that it is running. */
export function throttle(self: Worker, factor: number, env: FlowEnv): void {
  for (const [id, attempt] of self.attempts) {
    if (attempt.endsAt === null || attempt.writing !== null) continue
    const left = Math.max(1, Math.round(((attempt.endsAt - env.elapsed()) * factor) / self.slowdown))
    attempt.endsAt = env.elapsed() + left
    env.setTimer(`task ${id}`, left)
  }
  self.slowdown = factor
}

export function finishTask(self: Worker, id: number, env: FlowEnv): void {
  const attempt = self.attempts.get(id)
  if (attempt === undefined) return
  const { run, read } = attempt
  const { job, stage, part, isLast } = run
  const failed = read !== null && isBatch(env.config) && env.config.badBlock === part + 1
  const rows = failed ? [] : outputOf(attempt, env)
  const keeps = !failed && read !== null && env.config.system === 'rdd' && env.config.cache
  // A partition from another worker's cache is not kept a second time.
  if (keeps && read !== 'memory' && !self.cached.includes(part)) self.cached = [...self.cached, part]
  if (!isLast && !failed) self.files.set(fileName(env.config, job, stage, part), partition(stage, rows, env))
  const result = { failed, read, rows: isLast ? rows : [], cached: self.cached }
  const done = { type: 'Done', job, attempt: id, stage, part, ...result } as const
  if (run.pipeline === null) report(self, done, env)
  else write(self, attempt, done, env)
}

/** A reducer stores its output in HDFS before it reports. */
function write(self: Worker, attempt: Attempt, done: Of<'Done'>, env: FlowEnv): void {
  const pipeline = [env.self, ...(attempt.run.pipeline ?? [])]
  attempt.writing = { done, pipeline, since: env.elapsed() }
  onPipeline(self, { type: 'Write', block: OUTPUT + done.attempt, pipeline }, env)
}

export function onPipeline(self: Worker, message: Of<'Write' | 'Written'>, env: FlowEnv): void {
  const done = self.attempts.get(message.block - OUTPUT)?.writing?.done
  if (!forward(self, message, env) || done === undefined) return
  env.note({ type: 'written', part: done.part, pipeline: message.pipeline })
  report(self, done, env)
}

function report(self: Worker, done: Of<'Done'>, env: FlowEnv): void {
  self.attempts.delete(done.attempt)
  self.finished.set(done.attempt, done)
  env.send(MASTER, done)
}
