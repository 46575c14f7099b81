import { defineFacts, type Event, formatDuration, say, type Sentence } from '../../../kit/index.ts'
import type { Outcome } from '../protocol/state.ts'
import type { Note, Ping } from '../types.ts'

export const FACT = defineFacts('missed')

/** This lab's stories. Generic events, such as crashes and cuts, are narrated elsewhere. */
export function story(event: Event<Ping>): Sentence | null {
  switch (event.type) {
    case 'noted':
      return noteSentence(event.process, event.note)
    case 'invoked':
      return say(`${event.process} asks ${event.what.via ?? 'its server'} to ping now`, [event.process])
    case 'completed':
      return outcomeSentence(event.process, event.outcome)
    default:
      return null
  }
}

/** Successful pings are routine and get no story. */
function noteSentence(id: string, note: Note): Sentence | null {
  if (note.type === 'missed')
    return { ...say(`${id} has no answer from ${note.by} in time`, [id, note.by], 'bad'), fact: FACT.missed }
  if (note.type === 'restored') return say(`${id} is back and remembers ${note.requests} requests`, [id])
  return null
}

export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'failed' | 'open' } {
  switch (outcome.type) {
    case 'answered':
      return { text: formatDuration(outcome.took), verdict: 'ok' }
    case 'missed':
      return { text: 'no answer', verdict: 'failed' }
    case 'unknown':
      return { text: 'unknown', verdict: 'open' }
  }
}

function outcomeSentence(id: string, outcome: Outcome): Sentence {
  switch (outcome.type) {
    case 'answered':
      return say(
        `${id} hears from ${outcome.from}: ${formatDuration(outcome.took)} there and back`,
        [id, outcome.from],
        'good',
      )
    case 'missed':
      return say(`${id} hears from ${outcome.from}: no answer`, [id, outcome.from], 'bad')
    case 'unknown':
      return say(`${id} gives up waiting`, [id], 'bad')
  }
}
