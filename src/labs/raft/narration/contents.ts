import { type ContentsField, plainContents } from '../../../kit/index.ts'
import type { Conflict } from '../protocol/log/backtracking.ts'
import type { Message } from '../protocol/messages.ts'
import { namedText, resultText } from './labels.ts'

/** A message's fields, named as in Figure 2 and formatted as elsewhere on the page. */
export function contents(message: Message): readonly ContentsField[] {
  // The round is an id that only pairs a request with its reply.
  return plainContents(message)
    .filter(({ name }) => name !== 'round')
    .map((field) => ({ name: field.name, value: inRaftWords(message, field) }))
}

function inRaftWords(message: Message, { name, value }: ContentsField): ContentsField['value'] {
  if (name === 'entries' && message.type === 'AppendEntries') {
    if (message.entries.length === 0) return 'none: a heartbeat'
    return message.entries.map(({ index, term, command }) => `${index}: ${namedText(command)} (term ${term})`)
  }
  if (name === 'command' && message.type === 'ClientRequest') return namedText(message.command)
  if (name === 'result' && message.type === 'ClientReply') return resultText(message.result)
  if (name === 'served' && message.type === 'ClientReply') {
    const { mode, index, term } = message.served
    return `${mode}, as of entry ${index}, in term ${term}`
  }
  if (name === 'conflict' && message.type === 'AppendEntriesReply' && message.conflict !== null)
    return [`refuses prevLogIndex ${message.conflict.rejected}`, ...hintsOf(message.conflict)]
  if (name === 'matchIndex' && 'success' in message && !message.success) return '0: unused in a refusal'
  return value
}

function hintsOf(conflict: Conflict): string[] {
  if (conflict.type === 'decrement') return []
  if (conflict.type === 'hint')
    return [`the logs may agree at its entry ${conflict.hintIndex}, of term ${conflict.hintTerm}`]
  const { xTerm, xIndex, xLen } = conflict
  const own = [`its entry there has term ${xTerm} (xTerm)`, `that term begins at index ${xIndex} (xIndex)`]
  return [...(xTerm === 0 ? [] : own), `its log ends at index ${xLen} (xLen)`]
}
