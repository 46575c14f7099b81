import { type Event, plural, type ProcessId, say, type Sentence } from '../../../kit/index.ts'
import { coinsOn } from '../checks/snapshot-monitors.ts'
import type { Note } from '../protocol/notes.ts'
import type { Broadcast } from '../types.ts'
import { author, coins, quote, shortQuote } from './labels.ts'

export function story(event: Event<Broadcast>): Sentence | null {
  if (event.type !== 'noted') return null
  const { process, note } = event
  const sentence = noteSentence(process, note)
  return sentence && { ...sentence, fact: note.type, ...('post' in note && { details: note }) }
}

function noteSentence(id: ProcessId, note: Note): Sentence | null {
  switch (note.type) {
    case 'posted':
      return say(`${author(id)} writes ${quote(note.post)}`, [id])
    case 'arrived':
      return note.waits
        ? {
            ...say(`${id} receives ${quote(note.post)} and holds it back`, [id]),
            brief: `${id} held ${shortQuote(note.post)} back`,
            isTurn: true,
          }
        : null
    case 'shown':
      if (note.post.sender === id && note.post.place === 0) return null
      return {
        ...say(`${id} delivers ${quote(note.post)}${note.waited ? ' from its hold-back queue' : ''}`, [id]),
        brief: `${id} delivered ${shortQuote(note.post)}`,
      }
    case 'numbered':
      return say(`${id} gives ${quote(note.post)} the number ${note.post.place}`, [id])
    case 'resent':
      return say(`${id} sends ${plural(note.packets, 'unacknowledged message')} to ${note.to} again`, [id, note.to])
    case 'paid':
      return say(`${id} pays ${coins(note.amount)} to ${note.to} and keeps ${note.balance}`, [id, note.to])
    case 'credited':
      return say(`${id} receives ${coins(note.amount)} from ${note.from} and has ${note.balance}`, [id, note.from])
    case 'recorded': {
      const cause = note.from === null ? 'starts a snapshot' : `gets its first marker, from ${note.from},`
      const balance = coins(note.recording.balance)
      return { ...say(`${id} ${cause} and records ${balance}`, [id]), brief: `${id} recorded ${balance}` }
    }
    case 'caught':
      return say(`${id} records ${coins(note.amount)} as under way from ${note.from}`, [id, note.from])
    case 'closed': {
      const { recording, from } = note
      if (!recording.isDone) return say(`${id} gets the marker of ${from} and stops recording that link`, [id, from])
      return say(`${id} has all its markers, and has recorded ${coins(coinsOn(recording))} on its links`, [id])
    }
  }
}
