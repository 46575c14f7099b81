import { byType, castOf } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import { digestOf, operationText } from '../protocol/pbft/messages.ts'

export const requestText = (what: Operation): string => (what.type === 'deed' ? 'a job on A2' : operationText(what))

export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'open' } {
  if (outcome.type === 'unknown') return { text: 'unknown', verdict: 'open' }
  return { text: outcome.type === 'ok' ? outcome.result : 'done', verdict: 'ok' }
}

/** A word or two for the mark on the stage. */
export const label = byType<Message>({
  Word: ({ n }) => (n === 1 ? 'attack at dawn' : `answer ${n - 1}`),
  Report: ({ status }) => status,
  Heard: ({ about, status }) => `${about} ${status}`,
  Say: ({ value }) => value,
  Signed: ({ value }) => value,
  Request: ({ request }) => operationText(request.operation),
  PrePrepare: ({ number, digest }) => `${number}: ${short(digest)}`,
  Prepare: (message) => `${message.type} ${message.number}`,
  Commit: (message) => `${message.type} ${message.number}`,
  Reply: ({ result }) => result,
  ViewChange: (message) => `${message.type} ${message.view}`,
  NewView: (message) => `${message.type} ${message.view}`,
  default: (message) => message.type,
})

/** What a message says, for its pill. Null for a routine message. */
export const payload = byType<Message, string | null>({
  Word: ({ n }) => `${n}. ${letterText(n)}`,
  Report: ({ status }) => (status === 'ok' ? null : status),
  Heard: null,
  Checkpoint: null,
  Signed: ({ value, signatures }) => `${value} · ${signatures.map((signature) => signature.split(':')[0]).join(' ')}`,
  PrePrepare: ({ digest }) => short(digest),
  Prepare: ({ digest }) => short(digest),
  Commit: ({ digest }) => short(digest),
  ViewChange: ({ view }) => `View ${view}?`,
  NewView: ({ view }) => `New view ${view}`,
  Ask: 'job',
  Deed: 'job',
  Done: 'done',
  Answer: 'done',
  default: (message) => label(message),
})

/** The n-th message of the two generals. */
export const letterText = (n: number): string => ['Attack at dawn', 'Agreed'][n - 1] ?? 'Confirmed'

/** Whether a request writes a name, as in `ticket = Ada`. */
export const isName = (digest: string): boolean => / = [A-Z][a-z]+$/.test(digest)

/** The colour of a request, from its client and timestamp. One that writes a name has its client's colour. Null for the null request. */
export function requestHue(digest: string): number | null {
  const [, client, timestamp] = /^c(\d+):(\d+) /.exec(digest) ?? []
  if (client === undefined) return null
  return isName(digest) ? castOf(`c${client}`).hue : 1 + ((2 * (Number(timestamp) - 1) + Number(client) - 1) % 7)
}

/** A request without its client and timestamp. */
export const short = (digest: string): string => digest.replace(/^\S+ /, '')

/** A request as the stage writes it. Of one that writes a name, only the name. */
export const wordsOf = (digest: string): string => (isName(digest) ? digest.replace(/^.* = /, '') : short(digest))

/** Each order and status has its own colour. A message of PBFT has the colour of its request, or else of its view. */
export function hue(message: Message): number | null {
  if (message.type === 'Say' || message.type === 'Signed') return message.value === 'attack' ? 2 : 1
  if (message.type === 'Report' || message.type === 'Heard') return message.status === 'ok' ? 3 : 2
  if (message.type === 'Word') return 2 - (message.n % 2)
  if (message.type === 'Request') return requestHue(digestOf(message.request))
  if ('digest' in message && message.type !== 'Checkpoint') return requestHue(message.digest)
  return 'view' in message && message.view > 0 ? message.view : null
}

export const requestWords = ({ type }: Operation) =>
  type === 'deed' ? { request: 'payment', success: 'is confirmed' } : null
