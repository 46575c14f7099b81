import {
  type AskedHeadline,
  castOf,
  distinct,
  type Event,
  type Explainer,
  type Inquiry,
  isNote,
  type ProcessId,
} from '../../../kit/index.ts'
import { AGREEMENT, CONSISTENT_CUT, EVERYONE, MONEY, SNAPSHOT_ENDS } from '../checks/names.ts'
import { bankOf, chatOf } from '../checks/states.ts'
import { SEQUENCER } from '../protocol/config.ts'
import type { Broadcast } from '../types.ts'
import type { Question } from './subjects.ts'
import { ChatSketch } from './cause/chat-sketch.ts'
import { drawAnomaly, drawDelivery, drawHolding, drawValues } from './cause/draw-chat.ts'
import { drawLacking, drawOwed } from './cause/draw-owed.ts'
import { drawRecording, drawSnapshot, drawUnsentMarker } from './cause/draw-snapshot.ts'

export const explainer: Explainer<Broadcast> = { draw }

/** Draws the subject of a question: a headline, a broken property, an event or a server. */
function draw(inquiry: Inquiry<Broadcast>): void {
  const { trace, sketch, headline, violation, event, process } = inquiry
  const { world } = trace
  const chat = new ChatSketch(inquiry)
  if (world.config.topic === 'order') for (const id of world.ids('server')) sketch.cast(id, { hue: castOf(id).hue })
  if (world.config.topic === 'order' && world.config.order === 'total') sketch.cast(SEQUENCER, { role: 'sequencer' })
  if (headline !== null) drawHeadline(inquiry, chat, headline)
  else if (violation !== null && event !== null) drawViolation(inquiry, chat, event)
  else if (event !== null) drawEvent(inquiry, chat, event)
  else if (process !== null) drawServer(inquiry, chat, process)
  // A scenario may end on a headline that has nothing to explain.
  else if (inquiry.request === null) drawHeadline(inquiry, chat, { id: 'delivered' })
}

function drawHeadline(inquiry: Inquiry<Broadcast>, chat: ChatSketch, { id, key, about = [] }: AskedHeadline): unknown {
  const [server = '', other] = about
  switch (id as Question) {
    case 'anomaly': {
      const shown = inquiry.trace
        .notes('shown', { process: server })
        .findLast(({ note: { post } }) => `${post.sender}#${post.number}` === key)
      return shown && drawAnomaly(chat, shown, other)
    }
    case 'values':
      return other && drawValues(chat, server, other)
    case 'held':
      return drawHolding(chat, server)
    case 'owed':
      return other && drawOwed(chat, { from: other, to: server, type: key })
    case 'snapshot':
      return drawUnsentMarker(inquiry) || (key && drawSnapshot(inquiry, key))
    case 'delivered': {
      const last = inquiry.trace.lastNote('shown')
      return last && drawDelivery(chat, last.note.post, distinct([last.process, ...inquiry.trace.world.ids('server')]))
    }
  }
}

function drawViolation(inquiry: Inquiry<Broadcast>, chat: ChatSketch, event: Event<Broadcast>): unknown {
  const [first = '', second] = inquiry.violation?.nodes ?? []
  switch (inquiry.violation?.monitor) {
    case EVERYONE:
      return drawLacking(chat, first, event)
    case AGREEMENT:
      return second && drawLacking(chat, second, event)
    case SNAPSHOT_ENDS:
      return (
        drawUnsentMarker(inquiry, event) ||
        (second && drawOwed(chat, { from: second, to: first, type: 'Marker' }, event))
      )
    case CONSISTENT_CUT:
    case MONEY:
      return event.type === 'noted' && 'recording' in event.note && drawSnapshot(inquiry, event.note.recording.snapshot)
    default:
      return isNote(event, 'shown') && drawAnomaly(chat, event, second)
  }
}

function drawEvent(inquiry: Inquiry<Broadcast>, chat: ChatSketch, event: Event<Broadcast>): unknown {
  if (event.type !== 'noted') return undefined
  const { note, process } = event
  switch (note.type) {
    case 'arrived':
    case 'shown':
      return drawDelivery(chat, note.post, [process]) || chat.drawPlain(note.post, process)
    case 'resent':
      return drawOwed(chat, { from: process, to: note.to }, event)
    case 'recorded':
      return drawRecording(inquiry, { ...event, note })
    case 'caught':
    case 'closed':
      return drawSnapshot(inquiry, note.recording.snapshot, event)
    default:
      return undefined
  }
}

/** What a server waits for, or else its last delivery or its part of the last snapshot. */
function drawServer(inquiry: Inquiry<Broadcast>, chat: ChatSketch, id: ProcessId): unknown {
  const { trace } = inquiry
  if (!trace.world.ids('server').includes(id)) return undefined
  const state = chatOf(trace.world, id)
  if (state === null) {
    const from = bankOf(trace.world, id)?.recordings.findLast(({ isDone }) => !isDone)?.open ?? []
    // A peer that has not recorded owes no marker yet. It lacks one itself.
    const debts = from.flatMap((peer) => [
      { from: peer, to: id },
      { from: id, to: peer },
    ])
    if (debts.some((debt) => drawOwed(chat, { ...debt, type: 'Marker' })))
      return inquiry.sketch.ask('Why is the snapshot not complete?')
    if (drawLacking(chat, id)) return true
    const recorded = trace.lastNote('recorded', { process: id })
    return recorded && drawRecording(inquiry, recorded)
  }
  if (drawHolding(chat, id)) return true
  if (state.unnumbered[0] && drawOwed(chat, { from: id, to: SEQUENCER, type: 'Submit' })) return true
  const last = state.lines.at(-1)?.post
  return drawLacking(chat, id) || (last && (drawDelivery(chat, last, [id]) || chat.drawPlain(last, id)))
}
