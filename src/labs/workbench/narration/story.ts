import type { Event } from '../../../kernel/event.ts'
import { say } from '../../../kit/text.ts'
import type { Sentence } from '../../../lab/narration/sentence.ts'
import { failureText } from '../../../lab/program/failure-text.ts'
import type { Note } from '../protocol/notes.ts'
import type { Workbench } from '../types.ts'
import { operationText, outcomeText } from './labels.ts'

/** Tells programs' output and failures, and clients' requests and replies. */
export function story(event: Event<Workbench>): Sentence | null {
  switch (event.type) {
    case 'noted':
      return tellNote(event.process, event.note)
    case 'invoked':
      return say(`${event.process} asks: ${operationText(event.what)}`, [event.process])
    case 'completed': {
      const { text, verdict } = outcomeText(event.outcome)
      return say(`${event.process} gets: ${text}`, [event.process], verdict === 'ok' ? 'plain' : 'bad')
    }
    default:
      return null
  }
}

function tellNote(id: string, note: Note): Sentence {
  switch (note.type) {
    case 'said':
      return say(`${id} says: ${note.text}`, [id])
    case 'unhandled':
      return say(`${id} has no handler for ${note.message}`, [id], 'bad')
    case 'failed':
      return say(failureText(id, note.what, note.failure), [id], 'bad')
  }
}
