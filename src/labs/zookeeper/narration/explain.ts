import type { Explainer, Inquiry, Noted, ProcessId, Requested } from '../../../kit/index.ts'
import { lockOf } from '../protocol/client/state.ts'
import { walk } from '../protocol/data/tree.ts'
import type { Note, Zoo } from '../types.ts'
import { clientState, holdersOf, leaderOf, serverState } from '../view-model/states.ts'
import { drawForgottenToken, drawGhost } from './cause/broken-lock.ts'
import { drawElection } from './cause/election.ts'
import { drawExpiry, drawHandover, drawLateWrite, drawRivals, expiryBehind, successorOf } from './cause/expiry.ts'
import { drawMissedChange, drawStaleRead } from './cause/reads.ts'
import { sayCopy, sayDecision, sayLockWait, sayNoService, sayOldRead } from './cause/sentences.ts'

export const explainer: Explainer<Zoo> = {
  draw,
  items(world, id) {
    const root = serverState(world, id)?.db.root
    return root ? Array.from(walk(root), ({ path }) => path).slice(1) : []
  },
}

function draw(inquiry: Inquiry<Zoo>): void {
  const { trace, request, headline, event, process, item } = inquiry
  const [named = ''] = headline?.about ?? []
  if (request !== null) drawRead(inquiry, request)
  else if (headline?.id === 'leader') drawLeader(inquiry, named)
  else if (headline?.id === 'holder') drawHolder(inquiry, named)
  else if (event?.type === 'noted') drawNote(inquiry, event)
  else if (process === null || !trace.world.has(process)) return
  else if (item !== null) sayCopy(inquiry, process, item)
  else if (process === leaderOf(trace.world)) drawLeader(inquiry, process)
  else if (trace.world.ids('server').includes(process)) sayNoService(inquiry, process)
  else if (trace.world.ids('client').includes(process)) drawClient(inquiry, process)
  else drawLastLateWrite(inquiry)
}

function drawRead(inquiry: Inquiry<Zoo>, request: Requested<Zoo>): void {
  if (!drawStaleRead(inquiry, request) && !drawMissedChange(inquiry, request)) sayOldRead(inquiry, request)
}

function drawLeader(inquiry: Inquiry<Zoo>, id: ProcessId): void {
  const leading = inquiry.trace.notes('leading').findLast(({ process }) => process === id)
  if (leading !== undefined) drawElection(inquiry, leading)
}

/** A client that holds the lock because the session of the holder before it has expired. */
function drawHolder(inquiry: Inquiry<Zoo>, id: ProcessId): void {
  const { trace } = inquiry
  const self = clientState(trace.world, id)
  const expiry = expiryBehind(trace, self && lockOf(self)?.node)
  if (expiry === undefined) return
  const holders = holdersOf(trace.world)
  if (holders.includes(expiry.note.client)) drawRivals(inquiry, expiry)
  // The handover would not show a rival whose session expired earlier.
  else if (holders.length === 1) drawHandover(inquiry, expiry)
}

function drawLastLateWrite(inquiry: Inquiry<Zoo>): void {
  const late = inquiry.trace.notes('stored').findLast(({ note }) => note.verdict !== 'accepted')
  if (late !== undefined) drawNote(inquiry, late)
}

function drawNote(inquiry: Inquiry<Zoo>, event: Noted<Zoo, Note['type']>): void {
  const { trace, sketch } = inquiry
  const isIt = ({ seq }: { seq: number }) => seq === event.seq
  const expiry = trace.notes('sessionExpired').find(isIt)
  const acquired = trace.notes('acquired').find(isIt)
  const before = expiryBehind(trace, acquired?.note.node)
  const late = trace.notes('stored').find(isIt)
  const queued = trace.notes('queued').find(isIt)
  const leading = trace.notes('leading').find(isIt)
  if (expiry !== undefined) drawExpiry(inquiry, expiry)
  if (before !== undefined && successorOf(trace, before) === acquired) drawRivals(inquiry, before)
  if (late !== undefined) drawLateWrite(inquiry, late)
  if (late !== undefined) drawForgottenToken(inquiry, late)
  if (queued !== undefined) drawGhost(inquiry, queued)
  if (leading !== undefined) drawElection(inquiry, leading)
  if (sketch.question === null) sayDecision(inquiry, event)
}

/** Its last read, its lock, or the session that it lost. */
function drawClient(inquiry: Inquiry<Zoo>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const request = trace.requests().findLast(({ client }) => client === id)
  const expiry = trace.notes('sessionExpired').findLast(({ note }) => note.client === id)
  const late = trace
    .notes('stored')
    .find(({ seq, note }) => note.by === id && note.verdict !== 'accepted' && seq > (expiry?.seq ?? Infinity))
  const attempts = [
    () => request && drawRead(inquiry, request),
    () => holdersOf(trace.world).includes(id) && drawHolder(inquiry, id),
    () => late && drawLateWrite(inquiry, late),
    () => expiry && holdersOf(trace.world).includes(id) && drawRivals(inquiry, expiry),
    () => expiry && drawExpiry(inquiry, expiry),
    () => sayLockWait(inquiry, id),
  ]
  for (const attempt of attempts) if (sketch.question === null) attempt()
}
