import {
  type Event,
  type Explainer,
  type Inquiry,
  isNote,
  type ProcessId,
  type Requested,
  who,
} from '../../../kit/index.ts'
import { operationText, type StoreOperation } from '../protocol/pbft/messages.ts'
import type { Generals } from '../types.ts'
import { serverState } from '../view-model/server-state.ts'
import { drawDawn, drawRepeat } from './cause/draw-armies.ts'
import { drawBelievedLie, drawLostNumber, drawSecondVote } from './cause/draw-mistakes.ts'
import { drawAlert } from './cause/draw-monitors.ts'
import { drawOrders, drawReplacement, drawSplit } from './cause/draw-traitors.ts'
import { sayArmy, sayGeneral, sayVotes } from './cause/sentences.ts'

export const explainer: Explainer<Generals> = { draw }

function draw(inquiry: Inquiry<Generals>): void {
  const { trace, request, headline, event, violation, process } = inquiry
  const { problem } = trace.world.config
  const [first = '', second] = headline?.about ?? []

  if (headline?.id === 'dawn' || isNote(event, 'dawned')) drawDawn(inquiry)
  else if (violation && isNote(event, 'did')) drawRepeat(inquiry, event.note.deed)
  else if (headline?.id === 'alert') drawAlert(inquiry, alertOf(inquiry, first, second))
  else if (isNote(event, 'alerted')) drawAlert(inquiry, event)
  else if (headline?.id === 'split') drawSplit(inquiry)
  else if (violation && event && problem === 'replicas') drawViolation(inquiry, event)
  else if (headline?.id === 'decisions' || (violation && isNote(event, 'decided'))) drawOrders(inquiry, null)
  else if (isNote(event, 'decided')) drawOrders(inquiry, event.process)
  else if (headline?.id === 'primary') drawReplacement(inquiry, newPrimaries(inquiry).at(-1))
  else if (isNote(event, 'entered') && event.note.leads) drawReplacement(inquiry, event)
  else if (request !== null) drawRequest(inquiry, request)
  else if (process !== null && trace.world.has(process)) drawProcess(inquiry, process)
}

/** A broken property of PBFT. */
function drawViolation(inquiry: Inquiry<Generals>, event: Event<Generals>): void {
  if (isNote(event, 'executed')) {
    drawLostNumber(inquiry, event)
    if (inquiry.sketch.question === null) drawSplit(inquiry)
  } else if (event.type === 'sent') drawSecondVote(inquiry, event)
  else if (event.type === 'completed') drawBelievedLie(inquiry, event)
}

const newPrimaries = ({ trace }: Inquiry<Generals>) => trace.notes('entered', { note: { leads: true } })

const alertOf = ({ trace }: Inquiry<Generals>, monitor: ProcessId, server?: ProcessId) =>
  trace.notes('alerted').findLast(({ process, note }) => process === monitor && note.about === (server ?? note.about))

/** A request that had to wait for a lying primary to be replaced. */
function drawRequest(inquiry: Inquiry<Generals>, { client, what, invoked, completed }: Requested<Generals>): void {
  const { sketch } = inquiry
  if (completed?.outcome.type !== 'ok') return
  const entered = newPrimaries(inquiry).findLast(({ seq }) => seq > invoked.seq && seq < completed.seq)
  drawReplacement(inquiry, entered)
  const result = what.type === 'read' ? `, and answer ${completed.outcome.result}` : ''
  const tell = `In the new view, the replicas execute ${who(client)}’s “${operationText(what as StoreOperation)}”${result}.`
  if (sketch.question !== null) sketch.mark(completed, 'gets the answer', { verdict: 'fine', tell })
}

function drawProcess(inquiry: Inquiry<Generals>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const state = serverState(trace.world, id)
  if (trace.world.status(id) === 'down') return
  if (state?.kind === 'army') {
    drawDawn(inquiry)
    if (sketch.question === null) sayArmy(inquiry, id)
  } else if (state?.kind === 'oral' || state?.kind === 'signed') {
    drawOrders(inquiry, id)
    if (sketch.question === null) sayGeneral(inquiry, id)
  } else if (state?.kind === 'monitor') {
    const [server] = Object.entries(state.status).find(([, status]) => status !== 'ok') ?? []
    if (server !== undefined) drawAlert(inquiry, alertOf(inquiry, id, server))
  } else if (state?.kind === 'replica') {
    sayVotes(inquiry, id, state)
    const entered = newPrimaries(inquiry).findLast(({ note }) => note.view === state.stored.view)
    if (sketch.question === null) drawReplacement(inquiry, entered)
  }
}
