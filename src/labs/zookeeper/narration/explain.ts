import { type Explainer, type Inquiry, isNote, type Noted, type ProcessId, type Requested } from '../../../kit/index.ts'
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
  const leading = inquiry.trace.lastNote('leading', { process: id })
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
  if (isNote(event, 'sessionExpired')) drawExpiry(inquiry, event)
  if (isNote(event, 'acquired')) {
    const expiry = expiryBehind(trace, event.note.node)
    if (expiry !== undefined && successorOf(trace, expiry) === event) drawRivals(inquiry, expiry)
  }
  if (isNote(event, 'stored')) {
    drawLateWrite(inquiry, event)
    drawForgottenToken(inquiry, event)
  }
  if (isNote(event, 'queued')) drawGhost(inquiry, event)
  if (isNote(event, 'leading')) drawElection(inquiry, event)
  if (sketch.question === null) sayDecision(inquiry, event)
}

/** Its last read, its lock, or the session that it lost. */
function drawClient(inquiry: Inquiry<Zoo>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const request = trace.requests().findLast(({ client }) => client === id)
  const expiry = trace.lastNote('sessionExpired', { note: { client: id } })
  const late = trace
    .notes('stored', { note: { by: id }, after: expiry?.seq ?? Infinity })
    .find(({ note }) => note.verdict !== 'accepted')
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
