import { type Holding, type Inquiry, listOf, type Noted, who } from '../../../../kit/index.ts'
import { fileName } from '../../protocol/batch/tasks.ts'
import { MASTER } from '../../protocol/config.ts'
import type { Stage } from '../../protocol/messages.ts'
import type { Flow } from '../../types.ts'
import { workerOf } from '../../view-model/states.ts'
import { taskName } from '../story.ts'

interface TaskId {
  stage: Stage
  part: number
}

export const HUES = { first: 1, second: 7 }

export const isSame = (a: TaskId, b: TaskId): boolean => a.stage === b.stage && a.part === b.part

/** The order to a worker and its report, for the attempt that began last before `seq`. */
export function attemptOf({ trace }: Inquiry<Flow>, task: TaskId, worker: string, seq = Infinity) {
  const runs = trace.trips('Run', { to: worker, arrivedBefore: seq }).filter(({ message }) => isSame(message, task))
  const id = runs.at(-1)?.message.attempt
  const run = runs.find(({ message }) => message.attempt === id)
  return { run, done: trace.firstTrip('Done', { message: { attempt: id }, fate: 'arrived' }) }
}

export function showTask({ sketch }: Inquiry<Flow>, task: TaskId, job: number): void {
  const name = taskName(task)
  sketch.bars((world, id): Holding | null => {
    const worker = workerOf(world, id)
    if ([...(worker?.attempts.values() ?? [])].some(({ run }) => isSame(run, task)))
      return { label: `runs ${name}`, hue: HUES.first, kind: 'lacks' }
    const hasOutput = worker?.files.has(fileName(world.config, job, task.stage, task.part))
    return hasOutput ? { label: 'output on its disk', hue: HUES.first } : null
  })
}

/** A finished task that runs again, because its output is lost. The stage already draws slow tasks over time. */
export function drawAgain(inquiry: Inquiry<Flow>, lost: Noted<Flow, 'outputLost'>): void {
  const { trace, sketch } = inquiry
  const { worker, tasks } = lost.note
  const again = trace.notes('started').find(({ seq, note }) => seq > lost.seq && tasks.some((one) => isSame(one, note)))
  const task = again?.note ?? tasks[0]
  const first = task && attemptOf(inquiry, task, worker, lost.seq).done
  if (!task || !first?.end) return
  const name = taskName(task)
  sketch.ask(`Why ${again ? 'does' : 'must'} the finished ${name} run again?`)
  showTask(inquiry, task, first.message.job)
  sketch.arrow(first, `${name} is done`)
  sketch.mark(first.sent, '', { tell: `${who(worker)} finishes ${name}, and keeps the output only on its own disk.` })
  const stop = trace.lastEvent(['crashed', 'paused'], { process: worker, before: lost })
  if (stop && stop.seq > first.sent.seq) sketch.fault(stop, { tell: 'No reducer can fetch that output.' })
  else sketch.faultBetween(MASTER, worker, trace.worldAfter(lost))
  const report = trace.broughtBy(lost)
  const isReported = report?.message.type === 'PullFailed'
  if (isReported) sketch.cast(report.from, { role: 'reducer' })
  if (isReported) sketch.arrow(report, `cannot fetch from ${who(worker)}`)
  const tell = `The master ${isReported ? 'hears of a failed fetch' : 'misses its heartbeats'}, and writes off ${listOf(tasks.map(taskName), { max: 3 })}.`
  const isSilent = trace.firstNote('workerLost', { sameStepAs: lost }) !== undefined
  if (report?.message.type === 'Heartbeat') sketch.arrow(report, 'I have restarted')
  const beat = trace.lastTrip('Heartbeat', { from: worker, sentBefore: lost })
  if (beat && beat.fate !== 'arrived' && beat.fate !== 'flying') sketch.arrow(beat, 'heartbeat')
  sketch.mark(lost, `${isSilent ? 'no heartbeats: ' : ''}writes off ${name}`, {
    tell: isSilent || isReported ? tell : `The master writes off ${name}.`,
  })
  if (!again) return
  const { run, done } = attemptOf(inquiry, task, again.note.worker)
  sketch.arrow(run, `run ${name} again`, { hue: HUES.second })
  sketch.arrow(done, `${name} is done`, { hue: HUES.second })
  const redone = `${who(again.note.worker)} runs ${name} again, from a copy of its input.`
  sketch.mark(done?.sent, 'done again', { tell: redone })
}
