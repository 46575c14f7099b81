import { type Explainer, type Inquiry, type ProcessId, type Requested, who } from '../../../kit/index.ts'
import { PARENT } from '../protocol/batch/jobs.ts'
import { isBatch, MASTER, STORE } from '../protocol/config.ts'
import type { Flow } from '../types.ts'
import { observe } from '../view-model/observe.ts'
import { spoutOf } from '../view-model/states.ts'
import { failureOf } from './failure.ts'
import { drawBroken } from './cause/draw-broken.ts'
import { drawAgain } from './cause/draw-job.ts'
import { drawReplay } from './cause/draw-replay.ts'

export const explainer: Explainer<Flow> = { draw }

function draw(inquiry: Inquiry<Flow>): void {
  const { trace, sketch, request, headline, event, process, violation } = inquiry
  const begun = trace.lastNote('submitted')?.seq ?? 0
  const isAsked = ({ seq }: { seq: number }) => seq === event?.seq
  const lost = trace
    .notes('outputLost')
    .findLast((one) => isAsked(one) || (one.seq > begun && (headline?.id === 'redo' || one.note.worker === process)))
  const replay = trace.notes('replayed').findLast((one) => isAsked(one) || headline?.id === 'replay')
  sketch.cast(MASTER, { role: 'master' })
  if (request !== null) drawCount(inquiry, request)
  else if (violation !== null && event !== null && isBatch(trace.world.config)) drawBroken(inquiry, event)
  else if (lost !== undefined) drawAgain(inquiry, lost)
  else if (replay !== undefined) drawReplay(inquiry, replay)
  else if (process === MASTER && isBatch(trace.world.config)) sayJob(inquiry)
  else if (process !== null && trace.world.config.system === 'stream') saySpout(inquiry, process)
  else if (event?.type === 'noted' && event.note.type === 'viewLoaded') {
    const reason = `It is computed anew from the first ${event.note.lines} lines of the log, which never change. No earlier count goes into it.`
    sketch.answer('Why is the batch view exact?', [reason], event)
  }
}

/** A count that is too high, by the last line with its word that was replayed before. */
function drawCount(inquiry: Inquiry<Flow>, { client, what, completed, wrong, verdict }: Requested<Flow>): void {
  const { trace, sketch } = inquiry
  if (completed === null || wrong === null || !('word' in what)) return
  const adds = trace.trips('Add', { message: { word: what.word }, arrivedBefore: completed })
  const replay = trace.notes('replayed').findLast(({ seq, note }) => {
    const own = adds.filter(({ message }) => message.line === note.line)
    return own.some(({ sent }) => sent.seq < seq) && own.some(({ sent }) => sent.seq > seq)
  })
  if (replay === undefined || trace.world.config.state === 'txid') return
  drawReplay(inquiry, replay, what.word)
  const tell = `${who(client)} asks for “${what.word}”, and gets the wrong count.`
  sketch.mark(completed, 'wrong count', { verdict, tell })
}

/** A spout asks the store where to continue, and waits for the answer. */
function saySpout({ trace: { world }, sketch }: Inquiry<Flow>, id: ProcessId): void {
  const { hosts, finished } = observe(world)
  if (id === hosts['spout'] && !finished && spoutOf(world)?.next === null && sketch.faultBetween(id, STORE))
    sketch.answer(`Why does the spout on ${id} send nothing?`, [
      `It cannot reach ${STORE}, which knows where to continue.`,
    ])
}

function sayJob({ trace: { world }, sketch }: Inquiry<Flow>): void {
  const { tasks, finished, job, machines } = observe(world)
  const open = tasks.find(({ state }) => state !== 'done')
  if (finished || open === undefined || world.status(MASTER) !== 'up') return
  const answer = (text: string) => sketch.answer('Why is the job not done?', [text])
  if (job?.failed) return answer(`It has failed: ${failureOf(job.lostBlock)}.`)
  const isHeld = (block: number) => machines.some(({ status, blocks }) => status === 'up' && blocks.includes(block))
  const missing = tasks.find(({ stage, part, state }) => !PARENT[stage] && state !== 'done' && !isHeld(part))
  if (missing !== undefined) return answer(`No running worker has block ${missing.part + 1}.`)
  const where = open.worker === null ? 'waits for a slot near its input' : `is ${open.state} on ${open.worker}`
  answer(`A stage ends with its slowest task. A ${open.stage} task ${where}.`)
}
