import { shorten } from '../../../kit/index.ts'
import type { ProgramMessage } from '../../../kit/programs.ts'
import type { Operation, Outcome } from '../protocol/state.ts'

/** A blank string is quoted, because it would not be seen. */
const word = (value: unknown): string =>
  typeof value === 'string' && value.trim() === '' ? asJson(value) : short(value)

/** A request in a few words: `broadcast 5`, `write k1 7`. */
export const operationText = (operation: Operation): string => [operation.type, ...valueWords(operation)].join(' ')

/** Each value of a request, in short. */
export function valueWords(operation: Operation): string[] {
  const { type: _type, $via: _, ...fields } = operation
  return Object.values(fields).map(word)
}

/** An outcome in a few words. */
export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'failed' | 'open' } {
  switch (outcome.type) {
    case 'answered': {
      const { type: _, ...fields } = outcome.body
      const words = Object.values(fields).map(word)
      return { text: words.length === 0 ? 'done' : words.join(' '), verdict: 'ok' }
    }
    case 'refused':
      return { text: `error ${outcome.code}, ${outcome.text}`, verdict: outcome.happened ? 'open' : 'failed' }
    case 'unknown':
      return { text: 'no answer', verdict: 'open' }
  }
}

/** A value in at most `most` characters. */
export const short = (value: unknown, most = 40): string =>
  shorten(typeof value === 'string' ? value : (JSON.stringify(value) ?? 'nothing'), most)

/** Like `short`, but a string keeps its quotes, so that 5 and "5" look different. */
export const asJson = (value: unknown): string => short(JSON.stringify(value))

/** The text of a message's pill: its type and first value. A message between servers without data is a dot. */
export function payload(message: ProgramMessage): string | null {
  const { type, msg_id: request, in_reply_to: reply, ...fields } = message
  const [value] = Object.values(fields)
  const data =
    value === undefined ? '' : Array.isArray(value) && value.length > 3 ? `${value.length} items` : short(value, 12)
  if (reply !== undefined && type.endsWith('_ok')) return data || 'ok'
  return request === undefined && (data === '' || data === '[]') ? null : `${short(type, 14)} ${data}`.trim()
}

/** A message's own fields, as in `{ echo: 7 }`. */
export function literal(message: Operation): string {
  const parts = Object.entries(message)
    .filter(([name]) => name !== 'type' && name !== '$via')
    .map(([name, value]) => `${name}: ${asJson(value)}`)
  return parts.length === 0 ? '{}' : `{ ${parts.join(', ')} }`
}
