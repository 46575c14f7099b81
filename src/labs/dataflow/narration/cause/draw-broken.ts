// Why a job has broken one of its properties.
import { type Event, type Inquiry, isNote, type Trip, who } from '../../../../kit/index.ts'
import { resultOf } from '../../protocol/batch/jobs.ts'
import { fileName } from '../../protocol/batch/tasks.ts'
import { MASTER } from '../../protocol/config.ts'
import type { Flow } from '../../types.ts'
import { masterOf, workerOf } from '../../view-model/states.ts'
import { taskName } from '../story.ts'
import { attemptOf, HUES, isSame, showTask } from './draw-job.ts'

type Report = Trip<Flow, 'Done'>

/** @param event The one at which a monitor has reported. */
export function drawBroken(inquiry: Inquiry<Flow>, event: Event<Flow>): void {
  const { trace, violation } = inquiry
  const begun = trace.lastNote('submitted', { before: event })?.seq ?? 0
  const isOfJob = ({ sent, arrival }: Trip<Flow>) => sent.seq > begun && arrival < event.seq
  const reports = trace.trips('Done').filter((trip) => isOfJob(trip) && !trip.message.failed)
  if (violation?.monitor === 'One Result per Part') drawTwoCommits(inquiry, event, reports)
  else if (violation?.monitor === 'Jobs End') drawWaiting(inquiry, event, reports)
  else if (violation?.monitor === 'Right Result' && !drawOtherOutput(inquiry, event, reports))
    drawSplitKey(inquiry, event, trace.trips('Part').filter(isOfJob))
}

/** The report of an earlier attempt of the same task. */
const firstOf = (reports: readonly Report[], second: Report): Report | undefined =>
  reports.find(
    ({ message, arrival }) =>
      isSame(message, second.message) && message.attempt !== second.message.attempt && arrival < second.arrival,
  )

function drawTwoCommits(inquiry: Inquiry<Flow>, event: Event<Flow>, reports: readonly Report[]): void {
  const { sketch } = inquiry
  const second = reports.toSorted((a, b) => a.arrival - b.arrival).at(-1)
  const first = second && firstOf(reports, second)
  if (!second || !first?.end) return
  const name = taskName(second.message)
  sketch.ask(`Why is the output of ${name} in the result twice?`)
  showTask(inquiry, second.message, second.message.job)
  for (const [report, hue] of [[first, HUES.first] as const, [second, HUES.second] as const]) {
    sketch.arrow(attemptOf(inquiry, report.message, report.from, event.seq).run, 'run', { hue })
    sketch.arrow(report, 'done', { hue })
  }
  sketch.mark(first.end, 'commits', {
    tell: `Two workers run ${name}. ${who(first.from)} reports first, and its rows go into the result.`,
  })
  sketch.mark(event, 'commits again', {
    verdict: 'broken',
    tell: `${who(second.from)} reports too, and its rows are added as well.`,
  })
}

function drawWaiting(inquiry: Inquiry<Flow>, event: Event<Flow>, reports: readonly Report[]): void {
  const { trace, sketch } = inquiry
  if (!isNote(event, 'pullFailed')) return
  const { note } = event
  const done = reports.findLast(({ from, message }) => from === note.holder && isSame(message, note))
  const complaint = trace.broughtBy(event)
  if (!done || !complaint) return
  const name = taskName(note)
  const pull = trace.lastTrip('Pull', {
    from: complaint.from,
    to: note.holder,
    message: { source: note.part },
    sentBefore: complaint.sent,
  })
  sketch.ask('Why does the job not end?')
  sketch.cast(complaint.from, { role: 'reducer' })
  showTask(inquiry, note, done.message.job)
  sketch.arrow(done, `${name} is done`)
  sketch.mark(done.sent, '', { tell: `${who(done.from)} finishes ${name}, and keeps the output only on its own disk.` })
  sketch.faultBetween(complaint.from, note.holder, trace.worldAfter(event))
  sketch.arrow(pull, 'fetch')
  sketch.arrow(complaint, 'cannot fetch')
  sketch.mark(event, 'still no output', {
    verdict: 'broken',
    tell: `Fetches keep failing, and the reducer gets no other copy of the output of ${name}.`,
  })
}

/** The task of the next stage for each word that an attempt has written. */
function placesOf({ trace }: Inquiry<Flow>, { from, sent, message }: Report): Map<string, number> {
  const world = trace.worldAfter(sent)
  const parts = workerOf(world, from)?.files.get(fileName(world.config, message.job, message.stage, message.part))
  return new Map(parts?.flatMap((rows, part) => rows.map(([word]) => [word, part] as const)))
}

/** A word that the second attempt of a task has lost, or has sent elsewhere so that the result has it twice or never. */
function changedWord(inquiry: Inquiry<Flow>, event: Event<Flow>, first: Report, second: Report) {
  const job = masterOf(inquiry.trace.worldAfter(event))?.job
  const result = job ? resultOf(job) : []
  const later = placesOf(inquiry, second)
  return [...placesOf(inquiry, first)]
    .map(([word, was]) => ({ word, was, is: later.get(word), rows: result.filter(([one]) => one === word).length }))
    .find(({ was, is, rows }) => is === undefined || (is !== was && rows !== 1))
}

/** Returns whether two attempts of a task differ. */
function drawOtherOutput(inquiry: Inquiry<Flow>, event: Event<Flow>, reports: readonly Report[]): boolean {
  const { trace, sketch } = inquiry
  for (const second of reports.toReversed()) {
    const first = firstOf(reports, second)
    const changed = first && changedWord(inquiry, event, first, second)
    if (!first || !changed) continue
    const { word, was, is, rows } = changed
    const name = taskName(second.message)
    sketch.ask('Why is the result wrong?')
    showTask(inquiry, second.message, second.message.job)
    sketch.arrow(first, 'done')
    sketch.mark(first.sent, `“${word}” in part ${was}`, {
      tell: `${who(first.from)} finishes ${name}, with “${word}” in part ${was} of its output.`,
    })
    sketch.faultBetween(MASTER, first.from, trace.worldAfter(second.sent))
    sketch.arrow(attemptOf(inquiry, second.message, second.from, event.seq).run, 'run again', { hue: HUES.second })
    sketch.arrow(second, 'done', { hue: HUES.second })
    const found = is === undefined ? `no “${word}”` : `“${word}” in part ${is}`
    sketch.mark(second.sent, found, { tell: `${who(second.from)} runs ${name} again, and its output has ${found}.` })
    const mixed = `The next tasks have read different attempts, so the result ${rows === 0 ? `lacks “${word}”` : `has “${word}” twice`}.`
    sketch.mark(event, 'wrong result', {
      verdict: 'broken',
      tell: is === undefined ? 'The job ends without the words that only the first attempt had.' : mixed,
    })
    return true
  }
  return false
}

function drawSplitKey({ sketch }: Inquiry<Flow>, event: Event<Flow>, parts: readonly Trip<Flow, 'Part'>[]): void {
  const seen = new Map<string, Trip<Flow, 'Part'>>()
  for (const second of parts.filter(({ message }) => message.file?.startsWith('map'))) {
    for (const [word] of second.message.rows) {
      const first = seen.get(word) ?? second
      seen.set(word, first)
      if (first.message.part === second.message.part) continue
      sketch.ask('Why is the result wrong?')
      for (const trip of [first, second]) {
        const tell = `The hash on ${who(trip.from)} has assigned “${word}” to reducer ${trip.message.part}.`
        sketch.arrow(trip, `“${word}”`, { hue: trip === first ? HUES.first : HUES.second })
        sketch.mark(trip.sent, `for reducer ${trip.message.part}`, { tell })
      }
      const tell = `The result has several rows for “${word}”, each with a part of its count.`
      return sketch.mark(event, 'wrong result', { verdict: 'broken', tell })
    }
  }
}
