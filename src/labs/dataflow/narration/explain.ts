import { answer, type Explainer, type WhyNot, type World } from '../../../kit/index.ts'
import { PARENT } from '../protocol/batch/jobs.ts'
import { isBatch, MASTER, STORE } from '../protocol/config.ts'
import type { Hosts } from '../protocol/messages.ts'
import { failureOf } from './failure.ts'
import type { Flow } from '../types.ts'
import { observe } from '../view-model/observe.ts'
import { spoutOf } from '../view-model/states.ts'
import { drawJob } from './why/draw-job.ts'
import { drawReplay } from './why/draw-replay.ts'

function mapAgain(world: World<Flow>, worker: string): WhyNot {
  const reasons = [
    {
      text: `A map writes its output only to its worker’s own disk, and ${worker} cannot serve it.`,
      about: [worker],
      because: [world.stopOf(worker)],
    },
    {
      text: 'The input block has replicas on other workers, so the map can run there. A reducer’s output is in HDFS three times, so a finished reducer does not run again.',
    },
  ]
  return { question: 'Why does a finished map run again?', reasons }
}

function replay({ config }: World<Flow>): WhyNot {
  const cause =
    'The acker keeps one checksum for a line, so it cannot tell which word is missing. The spout replays the whole line.'
  if (config.system === 'stream' && config.state === 'txid')
    return answer(
      'Why does a replay not count twice?',
      cause,
      'The store keeps each count with the last line that changed it, and skips that line the second time.',
    )
  return answer(
    'Why is Storm’s count too high?',
    cause,
    'The words that had already arrived are counted a second time. That is at-least-once processing.',
  )
}

/** A spout asks the store where to continue, and waits for the answer. */
function stalled(world: World<Flow>, { spout = '' }: Hosts): WhyNot[] {
  if (spoutOf(world)?.next !== null) return []
  if (world.status(STORE) === 'up' && !world.isCut(spout, STORE) && !world.isCut(STORE, spout)) return []
  return [
    answer('Why is nothing counted?', `The spout on ${spout} cannot reach ${STORE}, which knows where to continue.`),
  ]
}

export const explainer: Explainer<Flow> = {
  draw(inquiry) {
    const { config } = inquiry.trace.world
    if (isBatch(config)) drawJob(inquiry)
    else if (config.system === 'stream') drawReplay(inquiry)
  },

  rule(event, world) {
    if (event.type !== 'noted') return null
    const { note } = event
    if (note.type === 'outputLost') return mapAgain(world, note.worker)
    if (note.type === 'replayed') return replay(world)
    if (note.type !== 'viewLoaded') return null
    return answer(
      'Why is the batch view exact?',
      `It is computed anew from the first ${note.lines} lines of the log, which never change. No earlier count goes into it.`,
    )
  },

  whyNot(world) {
    const { tasks, total, finished, line, job, machines, hosts } = observe(world)
    const lost = tasks.find(({ stage, lostOn, state }) => stage === 'map' && (lostOn !== null || state === 'lost'))
    const answers = lost === undefined ? [] : [mapAgain(world, lost.lostOn ?? lost.worker ?? MASTER)]
    if (world.config.system === 'stream' && !finished) answers.push(...stalled(world, hosts))
    if (!isBatch(world.config))
      return total.count > total.truth || line?.isReplay ? [...answers, replay(world)] : answers
    const open = tasks.find(({ state }) => state !== 'done')
    if (finished || open === undefined) return answers
    if (job?.failed)
      return [...answers, answer('Why is the job not done?', `It has failed: ${failureOf(job.lostBlock)}.`)]
    const isHeld = (block: number) => machines.some(({ status, blocks }) => status === 'up' && blocks.includes(block))
    const missing = tasks.find(({ stage, part, state }) => !PARENT[stage] && state !== 'done' && !isHeld(part))
    if (missing !== undefined)
      return [...answers, answer('Why is the job not done?', `No running worker has block ${missing.part + 1}.`)]
    const where = open.worker === null ? 'waits for a slot near its input' : `is ${open.state} on ${open.worker}`
    return [
      ...answers,
      answer('Why is the job not done?', `A stage ends with its slowest task. A ${open.stage} task ${where}.`),
    ]
  },
}
