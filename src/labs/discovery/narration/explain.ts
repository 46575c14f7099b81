import {
  bySeq,
  type Explainer,
  hasMistake,
  type Inquiry,
  isNote,
  names,
  type Noted,
  type ProcessId,
  type Requested,
  who,
} from '../../../kit/index.ts'
import type { Discovery } from '../types.ts'
import { drawAddress, drawFailedCall } from './cause/failed-call.ts'
import { sayDropped, sayFailures, sayHost, sayList } from './cause/sentences.ts'

export const explainer: Explainer<Discovery> = { draw }

/** A planted mistake would be the cause, and the diagrams do not show it. */
const mayDraw = ({ trace }: Inquiry<Discovery>): boolean => !hasMistake(trace.world.config)

function draw(inquiry: Inquiry<Discovery>): void {
  const { trace, request, headline, event, process } = inquiry
  const [holder] = headline?.about ?? []

  if (request?.what.type === 'write') drawStuckWrite(inquiry, request)
  else if (request !== null) drawCall(inquiry, request)
  else if (headline?.id === 'failures') drawFailures(inquiry, trace.notes('failed', { process: holder }))
  else if (headline?.key !== undefined && mayDraw(inquiry)) drawAddress(inquiry, headline.key, holder)
  else if (isNote(event, 'list')) sayDropped(inquiry, event, event.note.dropped)
  else if (isNote(event, 'failed')) sayFailures(inquiry, [event])
  else if (process !== null && trace.world.has(process)) drawProcess(inquiry, process)
}

function drawCall(inquiry: Inquiry<Discovery>, { client, invoked, completed }: Requested<Discovery>): void {
  const { trace, sketch } = inquiry
  if (completed === null || completed.outcome.verdict === 'ok') return
  drawFailures(inquiry, trace.notes('failed', { process: client, after: invoked, until: completed }))
  const tell = `${who(client)} gets: ${completed.outcome.text}.`
  if (sketch.question !== null) sketch.mark(completed, 'call fails', { verdict: 'allowed', tell })
}

/** A diagram shows one address, so failures at several are explained in sentences. */
function drawFailures(inquiry: Inquiry<Discovery>, failures: readonly Noted<Discovery, 'failed'>[]): void {
  const latest = failures.filter((one) => one === failures.findLast(({ note }) => note.address === one.note.address))
  const [only, ...others] = latest
  if (only !== undefined && others.length === 0 && mayDraw(inquiry)) drawFailedCall(inquiry, only)
  if (inquiry.sketch.question === null) sayFailures(inquiry, latest)
}

function drawProcess(inquiry: Inquiry<Discovery>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const write = trace.requests().findLast(({ client, what }) => client === id && what.type === 'write')
  const failure = trace.lastNote('failed', { process: id })
  if (write !== undefined) drawStuckWrite(inquiry, write)
  if (sketch.question === null && failure !== undefined && mayDraw(inquiry)) drawFailedCall(inquiry, failure)
  if (sketch.question === null) (trace.world.ids('host').includes(id) ? sayHost : sayList)(inquiry, id)
}

/** A write to a registry that has lost its majority, beside a lookup that it still answers. */
function drawStuckWrite({ trace, sketch }: Inquiry<Discovery>, request: Requested<Discovery>): void {
  const { client, invoked, completed } = request
  const write = trace.firstTrip('Write', { from: client, sentAfter: invoked })
  if (write?.fate !== 'arrived' || !write.end || completed?.outcome.verdict === 'ok') return
  const server = write.to
  const then = trace.worldAfter(write.end)
  const all = then.ids('server')
  const down = all.filter((id) => then.status(id) === 'down')
  if (2 * down.length < all.length) return
  const end = completed ?? trace.end
  const crashes = down.flatMap((id) => trace.event(then.stopOf(id)) ?? [])
  const last = crashes.toSorted(bySeq).at(-1)
  const tries = trace.trips(['Append', 'RequestVote'], { from: server, sentAfter: write.arrival, sentBefore: end })
  const answer = trace.lastTrip('Answer', { from: server, to: client, sentAfter: last, arrivedBefore: end })
  const count = `${all.length - down.length} of ${all.length}`
  sketch.ask(answer ? 'Why do lookups work, but not the write?' : 'Why does the write get no answer?')
  sketch.show(client, server, ...down)
  sketch.cast(server, { role: 'registry' })
  sketch.bars((_world, id) => (id === server ? { label: 'has a copy of the addresses' } : null))
  sketch.mark(last, `${count} left`, { on: server, tell: `${names(down)} crash, so no majority is left.` })
  sketch.arrow(write, 'write')
  for (const trip of tries.slice(0, all.length - 1))
    sketch.arrow(trip, trip.message.type === 'Append' ? 'copy' : 'vote for me')
  sketch.mark(write.end, 'needs a majority', { tell: `${who(server)} cannot commit the write without a majority.` })
  sketch.mark(end, 'write: no answer', { on: client, verdict: 'allowed', tell: 'The write gets no answer.' })
  if (answer === undefined) return
  sketch.arrow(trace.broughtBy(answer.sent), 'lookup')
  sketch.arrow(answer, 'addresses', { verdict: 'fine' })
  const tell = `A lookup allows stale reads, so ${who(server)} answers it from its own copy.`
  sketch.mark(answer.sent, 'answers from its copy', { verdict: 'fine', tell })
}
