import { who } from '../../base/names.ts'
import { formatDuration } from '../../base/units.ts'
import type { Event, EventOf } from '../../kernel/event.ts'
import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import { refusalText } from './common-story.ts'
import { say, type Sentence } from './sentence.ts'
import { causeOf, type Past } from './explain.ts'

/* Wording of causal chains, shared by all labs. Reuses the lab's narration where there is one. */

/** Describes an event as a reason. Null if it adds nothing to the next one. */
export function reasonText(lab: AnyLab, event: Event<LabTypes>, past: Past<LabTypes>): Sentence | null {
  const told = past.told(event.seq)
  if (told !== null && event.type !== 'crashed') return told
  switch (event.type) {
    case 'commanded':
      return say(`${event.scripted ? 'The scenario' : 'You'} asked for it`, [])
    case 'sent':
      return say(`${who(event.process)} sent ${lab.label(event.message)} to ${who(event.to)}`, [
        event.process,
        event.to,
      ])
    case 'delivered':
      return deliveredText(lab, event, past)
    case 'lost':
      return lostText(lab, event)
    case 'held':
      return say(
        `${lab.label(event.message)} from ${who(event.process)} has come, and is held at ${who(event.to)}’s door`,
        [event.process, event.to],
        'bad',
      )
    case 'expired':
      return expiredText(lab, event, past)
    case 'broke':
      return say(
        `The stream from ${who(event.process)} to ${who(event.peer)} broke`,
        [event.process, event.peer],
        'bad',
      )
    case 'invoked':
      return say(`${who(event.process)} was asked: ${lab.operationText(event.what)}`, [event.process])
    case 'completed':
      return say(`${who(event.process)} had its answer: ${lab.outcomeText(event.outcome).text}`, [event.process])
    case 'started':
      return say(`${who(event.process)} started`, [event.process])
    case 'refused':
      return say(refusalText(event), [], 'bad')
    default:
      return null
  }
}

export const receivedText = (lab: AnyLab, event: EventOf<LabTypes, 'delivered'>): string =>
  lab.routineText?.(event) ?? `${who(event.process)} received ${lab.label(event.message)} from ${who(event.from)}`

/** Tells an arrival that matters. Null for routine traffic. */
export function arrivalText(lab: AnyLab, event: EventOf<LabTypes, 'delivered'>, world: World<LabTypes>): string | null {
  const { process, message, from } = event
  if (lab.arrival !== undefined) return lab.arrival(message, from, process, world)
  const payload = lab.payload?.(message) ?? null
  return payload === null ? null : `${who(process)} receives “${payload}” from ${who(from)}`
}

function deliveredText(lab: AnyLab, event: EventOf<LabTypes, 'delivered'>, past: Past<LabTypes>): Sentence {
  const sent = past.event(causeOf(event, 'message') ?? 0)
  const took = sent === null ? '' : `, ${formatDuration(event.at - sent.at)} after it was sent`
  return say(receivedText(lab, event) + took, [event.process, event.from])
}

function lostText(lab: AnyLab, { process, to, message, why }: EventOf<LabTypes, 'lost'>): Sentence {
  const reason = {
    loss: 'the network lost it',
    cut: 'the link was cut',
    down: `${who(to)} was not there`,
    dropped: 'it was dropped',
  }[why]
  return say(`${lab.label(message)} from ${who(process)} to ${who(to)} did not come: ${reason}`, [process, to], 'bad')
}

/** Describes a timeout: the awaited message, its sender and the wait. */
function expiredText(lab: AnyLab, event: EventOf<LabTypes, 'expired'>, past: Past<LabTypes>): Sentence {
  const { process, timer, awaits } = event
  const set = past.event(causeOf(event, 'timer') ?? 0)
  const name = timer.replace(/ .*/, '').replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
  if (causeOf(event, 'command') !== null)
    return say(`The ${name} timer of ${who(process)} was made to expire`, [process])
  const routine = lab.routineText?.(event) ?? null
  if (routine !== null) return say(routine, [process])
  const span = set === null ? '' : ` after ${formatDuration(event.at - set.at)}`
  if (awaits === null) return say(`The ${name} timer of ${who(process)} expired${span}`, [process])
  const sender = awaits.from === undefined ? '' : ` from ${who(awaits.from)}`
  const about: ProcessId[] = awaits.from === undefined ? [process] : [process, awaits.from]
  return say(
    `The ${name} timer of ${who(process)} expired${span}: the message that it awaited${sender} had not come`,
    about,
  )
}

export const orList = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`
