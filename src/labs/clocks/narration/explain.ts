import {
  type AskedHeadline,
  type Event,
  type Explainer,
  isLostTrip,
  isNote,
  type ProcessId,
} from '../../../kit/index.ts'
import { versionId } from '../protocol/conflicts.ts'
import type { Clocks } from '../types.ts'
import type { Question } from './subjects.ts'
import { drawViolation } from './cause/violation.ts'
import { drawCommitOrder, drawWaiting } from './cause/commit-wait.ts'
import { drawFarStamp, drawLetter, drawUnreached } from './cause/letters.ts'
import type { Asked } from './cause/parts.ts'
import { decidedAs, drawHeld, drawOverruled, drawPair, drawWiped } from './cause/plans.ts'
import { drawTime, drawUpdate } from './cause/time.ts'

export const explainer: Explainer<Clocks> = { draw }

/** Draws the subject of a question: a headline, a broken property, a lost plan, an event or a friend. */
function draw(asked: Asked): unknown {
  const { trace, sketch, headline, violation, event, request, process } = asked
  // A given diagram is its own picture.
  if (trace.world.config.start && violation === null) return undefined
  sketch.people(...trace.world.ids('server'))
  if (headline !== null) return drawHeadline(asked, headline)
  if (violation !== null && event !== null) return drawViolation(asked, event)
  const outcome = request?.completed?.outcome
  if (request?.wrong && outcome?.type === 'decided')
    return drawDropped(asked, versionId(outcome.version), request.wrong.seq)
  if (event !== null) return drawEvent(asked, event)
  return process !== null && trace.world.ids('server').includes(process) && drawFriend(asked, process)
}

function drawHeadline(asked: Asked, { id, key = '', about: [friend = ''] = [] }: AskedHeadline): unknown {
  switch (id as Question) {
    case 'dropped':
      return drawDropped(asked, key)
    case 'plans': {
      const [a, b] = key.split(' ').map((one) => decidedAs(asked, one))
      return a && b && drawPair(asked, a, b)
    }
    case 'letter':
      return drawLetter(asked, key)
    case 'unreached':
      return drawUnreached(asked, key, friend)
    case 'commit-wait':
      return drawWaiting(asked, friend)
    case 'time':
      return drawTime(asked, friend)
  }
}

/** The last time that a plan was dropped. `lostAt` is the event at which its last copy went. */
function drawDropped(asked: Asked, id: string, lostAt?: number): void {
  const { trace, sketch } = asked
  const dropped = trace.notes('overruled').findLast(({ note }) => versionId(note.lost) === id)
  const loss = trace.event(lostAt)
  if (dropped === undefined) return loss?.type === 'wiped' ? drawWiped(asked, id, loss) : undefined
  drawOverruled(asked, dropped)
  if (loss && loss.at > dropped.at)
    sketch.mark(loss, 'no copy is left', {
      on: dropped.process,
      tell: `Nobody has ${dropped.note.lost.value} any more.`,
    })
}

function drawEvent(asked: Asked, event: Event<Clocks>): unknown {
  if (event.type !== 'noted') return undefined
  const { note } = event
  switch (note.type) {
    case 'overruled':
      return drawOverruled(asked, { ...event, note })
    case 'refused':
      return drawFarStamp(asked, event)
    case 'corrected':
    case 'noMajority':
      return drawUpdate(asked, { ...event, note })
    case 'decided':
      return drawHeld(asked, event.process, event)
    case 'heard':
      return note.isNew && drawHeld(asked, event.process, event)
    default:
      return undefined
  }
}

/** What a friend waits for, or its lost letter, or else why it holds its plan, or else its clock. */
function drawFriend(asked: Asked, id: ProcessId): unknown {
  const { trace } = asked
  const { config } = trace.world
  if (drawWaiting(asked, id)) return undefined
  const last = trace.lastNote(['decided', 'told', 'heard'], { process: id })
  const number = last?.note.type === 'told' ? last.note.number : null
  const letter = trace.firstTrip('Note', { from: id, message: { number } })
  if (letter && isLostTrip(letter)) return drawLetter(asked, `${id}#${number}`)
  if (config.commitWait && isNote(last, 'decided') && drawCommitOrder(asked, last)) return undefined
  return drawHeld(asked, id) || (config.sync !== 'none' && trace.world.status(id) === 'up' && drawTime(asked, id))
}
