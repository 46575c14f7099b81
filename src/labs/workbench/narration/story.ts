import { type Event, say, type Sentence, who } from '../../../kit/index.ts'
import { failureText } from '../../../kit/programs.ts'
import type { Note } from '../protocol/notes.ts'
import type { Workbench } from '../types.ts'
import { operationText, outcomeText } from './labels.ts'

/** Tells programs' output and failures, and clients' requests and replies. */
export function story(event: Event<Workbench>): Sentence | null {
  if (event.type === 'noted') return tellNote(event.process, event.note)
  if (event.type === 'invoked') return say(`${who(event.process)} asks: ${operationText(event.what)}`, [event.process])
  if (event.type !== 'completed') return null
  const { text, verdict } = outcomeText(event.outcome)
  return say(`${who(event.process)} gets: ${text}`, [event.process], verdict === 'ok' ? 'plain' : 'bad')
}

function tellNote(id: string, note: Note): Sentence {
  switch (note.type) {
    case 'said':
      return say(`${who(id)} says: ${note.text}`, [id])
    case 'unhandled':
      return say(`${who(id)} has no handler for ${note.message}`, [id], 'bad')
    case 'failed':
      return say(failureText(who(id), note.what, note.failure), [id], 'bad')
  }
}
