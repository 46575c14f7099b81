import {
  formatDuration,
  type Headline,
  headlines,
  idsOf,
  listOf,
  plural,
  repairs,
  subjects,
  timerOf,
} from '../../../../kit/index.ts'
import { isWordCount } from '../../protocol/batch/functions.ts'
import { PARENT, STAGES } from '../../protocol/batch/jobs.ts'
import { MASTER } from '../../protocol/config.ts'
import type { FlowView, TaskView } from '../../view-model/view-types.ts'
import { failureOf } from '../failure.ts'
import { type Fact, taskName } from '../story.ts'
import { awaited, hindrance, type Now, statusOf } from './words.ts'

type Job = NonNullable<FlowView['job']>
type Loss = Extract<Fact, { type: 'outputLost' }>

const REDO =
  'A map’s output is only on its worker’s own disk. If that is out of reach, the map runs again on another copy of its block.'
const LINEAGE =
  'Spark remembers how each partition was made: its lineage. It computes only the lost partitions again, from the cache or from the text.'

/** A job of MapReduce or Spark. */
export function job(now: Now): Headline {
  const told = standing(now)
  return { ...told, served: progressOf(now), suggestions: [...(told.suggestions ?? []), ...nextSteps(now)] }
}

const stragglerOf = ({ tasks, machines }: FlowView) =>
  machines.find(
    ({ id, slowdown }) => slowdown > 1 && tasks.some(({ state, worker }) => state === 'running' && worker === id),
  )

function progressOf({ view }: Now): string | undefined {
  if (view.job === null) return undefined
  if (view.job.done) return view.job.failed ? 'The job has failed.' : 'The job has finished.'
  const slow = stragglerOf(view)
  return `The job is not done${slow ? `, and ${slow.id} computes slowly` : ' yet'}.`
}

function standing(now: Now): Headline {
  const { job: latest } = now.view
  const cause = hindrance(now, MASTER, MASTER)
  const why = 'Only the master hands out tasks. Its table of tasks is in memory, so after a crash the job starts again.'
  if (statusOf(now, MASTER) === 'down') {
    const [table, parts] =
      now.view.system === 'rdd'
        ? ['the lineage and the place of each partition', 'partitions']
        : ['its table of tasks', 'results']
    const lost = `The master kept ${table} only in memory. Nobody knows any more which ${parts} are on which worker, so they are of no use.\nThe text stays in HDFS, so after a restart the job starts again.`
    const text = 'No job can run: the master is down, and has forgotten which tasks were done.'
    return { ...headlines.stuckOn(now, text, lost, [MASTER]), isCertain: true }
  }
  if (cause !== null) return headlines.stuckOn(now, `No task is handed out: ${cause}.`, why, [MASTER])
  if (latest !== null) return latest.done ? result(now, latest) : (jobTrouble(now, latest, 'The job') ?? progress(now))
  const waitsUntil = timerOf(now.world, MASTER, 'submit')?.dueAt
  if (waitsUntil === undefined) return headlines.calm('No job is running.', why)
  return headlines.waiting('The master will start the job by itself.', why, { waitsUntil })
}

const isHeard = (now: Now, id: string | null): boolean => id !== null && hindrance(now, MASTER, id) === null
const names = (tasks: readonly TaskView[]): string =>
  tasks.length > 2 ? `${tasks.length} tasks` : listOf(tasks.map(taskName))

/** `halt` says what cannot happen if the master reaches no worker. */
function withoutWorkers(now: Now, halt: string): Headline | null {
  const ids = now.view.machines.filter(({ rack }) => rack !== null).map(({ id }) => id)
  if (ids.some((id) => isHeard(now, id))) return null
  const areDown = ids.every((id) => statusOf(now, id) === 'down')
  const lineage =
    now.view.system === 'rdd' ? ' The lineage tells how to compute each partition, but that takes a worker.' : ''
  const why = `The master runs no task itself, and the text is on the workers’ disks.${lineage}`
  return areDown
    ? { ...headlines.stuckOn(now, `${halt}: all ${ids.length} workers are down.`, why, ids), isCertain: true }
    : headlines.stuckOn(now, `${halt}: the master reaches no worker.`, why, [])
}

/** Where the output of lost tasks was, and what became of those workers. */
function lossWhy(now: Now, lost: readonly TaskView[]): string {
  const ids = [...new Set(lost.flatMap(({ worker }) => worker ?? []))]
  const causes = listOf(ids.map((id) => hindrance(now, MASTER, id) ?? `${id}’s files are written off`))
  const rule = now.view.system === 'rdd' ? LINEAGE : REDO
  return `${causes}, so whatever needs the output of ${names(lost)} has to wait.\n${rule}`
}

/** The headline if the master's own pause is all that has cost these tasks their output. `effect` is a sentence. */
function wronglyGivenUp({ events, config }: Now, lost: readonly TaskView[], effect: string) {
  const losses = events.flatMap(({ details }) => (details?.type === 'outputLost' ? [details as Loss] : []))
  const ids = [...new Set(lost.map(({ lostOn }) => lostOn))]
  if (!ids.every((id) => losses.findLast(({ worker }) => worker === id)?.isMastersFault)) return null
  return {
    text: `After its pause, the master gave up ${plural(ids.length, 'healthy worker')}. ${effect}`,
    why: `The master gives a worker up after ${formatDuration(config.lostAfter)} without a heartbeat, and writes off its output. While it stood still it heard none, and it cannot tell that from the workers’ silence.`,
  }
}

/** Why a running job makes no progress. */
export function jobTrouble(now: Now, { program }: Job, subject: string): Headline | null {
  const { tasks, machines } = now.view
  const idle = withoutWorkers(now, `${subject} is stuck`)
  if (idle !== null) return idle
  const stages = STAGES[program]
  const isSafe = ({ state, worker }: TaskView) => (state === 'done' || state === 'running') && isHeard(now, worker)
  const open = tasks.filter(({ stage, listed }) => stage === stages.at(-1) && listed !== 'done')
  // A task that runs with all its input needs no map any more.
  const needsInput = open.some((task) => !isSafe(task) || task.inputs.some((input) => input !== 'in'))
  const missing = (stages.length === 1 ? open : tasks.filter(({ stage }) => stage === stages[0] && needsInput)).find(
    (task) => !isSafe(task) && !holdersOf(now, task).some(({ id }) => isHeard(now, id)),
  )
  if (missing === undefined) {
    const involved = tasks.filter((task) => open.includes(task) || (needsInput && task.stage !== stages.at(-1)))
    const isAwaited = (id: string | null) => machines.some((one) => one.id === id && one.timeout?.timer === 'silence')
    const held = involved.filter(({ worker, listed }) => listed === 'running' && isAwaited(worker))
    const redone = tasks.filter(({ lostOn, worker }) => isAwaited(lostOn) && isHeard(now, worker))
    const early = `A task that failed to fetch has reported lost output earlier, so the master did not wait with ${names(redone)}.`
    const rule = now.view.system === 'rdd' ? LINEAGE : REDO
    const then = `Then other workers take over ${held.length > 0 ? names(held) : 'what was there'}.\n${redone.length > 0 ? early : rule}`
    const workers = involved.map(({ worker }) => worker)
    const silent = involved.filter(({ worker }) => isAwaited(worker))
    return awaited(now, workers, `${subject} ${delayOf(tasks, held, silent)}`, then)
  }
  return withoutBlock(now, missing, `${subject} is stuck`)
}

/** What silent workers keep from a job: the `held` tasks that run there, or else output that nobody can fetch. */
function delayOf(tasks: readonly TaskView[], held: readonly TaskView[], silent: readonly TaskView[]): string {
  const few = (some: readonly TaskView[]) => (some.length > 1 ? `${some.length} tasks` : names(some))
  if (held.length > 0) return `waits for ${few(held)}`
  const lacking = silent.filter(({ stage, part }) =>
    tasks.some((next) => PARENT[next.stage] === stage && next.inputs[part] === 'lost'),
  )
  return lacking.length > 0 ? `lacks ${lacking.length > 1 ? 'some output' : `${few(lacking)}’s output`}` : 'is not done'
}

const holdersOf = ({ view }: Now, { part }: TaskView) =>
  view.machines.filter(({ rack, blocks, cached }) => rack !== null && [...blocks, ...cached].includes(part))

function withoutBlock(now: Now, missing: TaskView, halt: string): Headline {
  const holders = holdersOf(now, missing)
  const ids = holders.map(({ id }) => id)
  const block = `block ${missing.part + 1}`
  const fault = holders.every(({ status }) => status === 'down') ? 'down' : 'out of reach'
  const causes = ids.flatMap((id) => hindrance(now, MASTER, id) ?? [])
  const why = `The job needs ${taskName(missing)}, which can run only with a copy of ${block}. ${listOf(causes, { empty: 'No disk has one' })}.\nHDFS keeps three copies, and so survives the loss of two. It makes new ones only from a copy that it can reach.`
  const told = headlines.stuckOn(now, `${halt}: every copy of ${block} is ${fault}.`, why, ids)
  return { ...told, isHopeless: ids.length === 0 }
}

function progress(now: Now): Headline {
  const { tasks, machines, system, backup } = now.view
  const lost = tasks.filter(({ state, stage }) => state === 'lost' && PARENT[stage] === undefined)
  const repeated = tasks.filter(({ runs, lostOn }) => runs > 0 && lostOn !== null)
  const again = [...new Set([...lost, ...repeated])]
  const mistake = again.length > 0 && wronglyGivenUp(now, again, `The job repeats ${names(again)}.`)
  if (mistake) return { state: 'busy', tone: 'allowed', subject: null, ...mistake }
  if (lost.length > 0) {
    const where = listOf([...new Set(lost.flatMap(({ worker }) => worker ?? []))], { max: 3 })
    const isCut = lost.every(({ worker }) =>
      machines.some((one) => one.id === worker && one.status === 'up' && one.isCutOff),
    )
    const isGone = lost.every(({ worker }) => statusOf(now, worker ?? '') === 'down')
    const text =
      isGone || isCut
        ? `The output of ${names(lost)} ${isGone ? 'is lost with' : 'is out of reach on'} ${where}.`
        : `The job goes on, without the earlier work of ${where} on ${names(lost)}.`
    return headlines.busy(text, subjects.headline('redo'), { tone: 'allowed', why: lossWhy(now, lost) })
  }
  const slow = stragglerOf(now.view)
  if (slow !== undefined) {
    const cure = backup === 'off' ? 'A backup task would run' : 'A backup task runs'
    const text = `The job waits for ${slow.id}, which computes more slowly than usual.`
    const why = `A stage ends with its slowest task. ${cure} the same task on another worker, and the first to finish wins.`
    return headlines.busy(text, why)
  }
  if (repeated.length > 0)
    return headlines.busy(`The job goes on, at the cost of repeating ${names(repeated)}.`, subjects.headline('redo'), {
      why: system === 'rdd' ? LINEAGE : REDO,
    })
  return headlines.busy(
    system === 'rdd'
      ? 'Spark computes the partitions that the result needs.'
      : 'The job has three steps: map each block, shuffle the pairs by key, then reduce.',
    'A stage starts when the one before it is done, because each of its tasks needs output from all of those.',
  )
}

function result(now: Now, { failed, lostBlock, program, age, id }: Job): Headline {
  const { view, world, config } = now
  const { tasks, total, system } = view
  if (failed) {
    const why =
      lostBlock === null
        ? `A task gets ${plural(config.maxAttempts, 'attempt')}. Repeating cannot help against a bad record, or a cut that stays.`
        : 'HDFS keeps three copies, and so survives the loss of two. A new job can read the block when a worker with a copy is back.'
    const text = `The job has failed, because ${failureOf(lostBlock)}.`
    return headlines.warning(text, why, { isCertain: true, suggestions: repairs(world) })
  }
  const lost = tasks.filter(({ stage, state }) => stage === 'map' && state === 'lost')
  if (system === 'rdd' && lost.length > 0) return lostPartitions(now, lost)
  const gone = tasks.find(({ copies }) => copies.length > 0 && copies.every(({ isDown }) => isDown))
  const kept = 'A reducer stores its output in HDFS, on three workers, so a finished reducer does not run again.'
  if (gone !== undefined) {
    const text = `The job is done, but every copy of the output of ${taskName(gone)} is down.`
    return headlines.stuckOn(now, text, kept, idsOf(gone.copies))
  }
  const why = system === 'rdd' ? LINEAGE : `${REDO} ${kept}`
  const done = (text: string, more?: Partial<Headline>) => headlines.calm(text, why, { isCertain: true, ...more })
  if (program === 'join') return done('The join kept the words that are in both halves of the text.')
  if (!isWordCount(view)) return done('The job is done, with one result for each key.')
  const counted = `Job ${id} took ${formatDuration(Math.round(age / 1e5) * 1e5)} and counted ${plural(total.count, 'word')}`
  if (total.count !== total.truth) return headlines.broken(`${counted}, but the text has ${total.truth}.`)
  const subject = tasks.some(({ runs }) => runs > 1) ? subjects.headline('redo') : null
  return done(`${counted}, which is right. ${effort(view)}`.trim(), { tone: 'good', subject })
}

/** Lineage helps only with a worker, and with the partition's block or its cached words. */
function lostPartitions(now: Now, lost: readonly TaskView[]): Headline {
  const mayLoseMore = now.view.machines.some(({ timeout }) => timeout?.timer === 'silence')
  const halt = 'The lost partitions cannot be computed again'
  const missing = lost.find((task) => !holdersOf(now, task).some(({ id }) => isHeard(now, id)))
  return (
    withoutWorkers(now, halt) ??
    (missing && withoutBlock(now, missing, halt)) ??
    headlines.warning(
      `The output of ${names(lost)} is lost. The next collect computes ${mayLoseMore ? 'it' : 'only that'} again.`,
      lossWhy(now, lost),
      {
        ...wronglyGivenUp(now, lost, `The next collect repeats ${names(lost)}.`),
        suggestions: [{ control: 'collect', label: 'Collect again' }],
      },
    )
  )
}

/** What a job has repeated, or has saved. */
function effort({ tasks, passes, cache }: FlowView): string {
  const again = tasks.filter(({ runs }) => runs > 1)
  if (again.length > 0) return `${plural(again.length, 'task')} ran more than once.`
  if (passes.length < 2) return ''
  const reads = passes.at(-1)?.reads ?? []
  const cached = reads.filter(({ from }) => from === 'memory').length
  if (reads.length === 0) return `It used the kept map output, ${cache ? 'not the cache' : 'and read nothing'}.`
  return `It read ${plural(reads.length, 'partition')} again, ${cached || 'none'} from the cache.`
}

function nextSteps({ view: { job: running, machines, backup, system }, world, last }: Now) {
  const isSlow = machines.some(({ slowdown }) => slowdown > 1)
  const collect = { control: 'collect', label: system === 'rdd' && running ? 'Collect again' : undefined }
  return [
    isSlow && backup === 'off' && { control: 'backup', label: 'Allow backup tasks' },
    system === 'rdd' && last?.type !== 'crash' && running?.done === true && { control: 'crash' },
    collect,
    ...repairs(world),
    running?.done === false && { control: 'crash' },
    !isSlow && { control: 'slow' },
    system === 'rdd' && { control: 'count', label: 'Count all words' },
  ]
}
