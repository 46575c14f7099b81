import { castOf } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import { digestOf, operationText } from '../protocol/pbft/messages.ts'

export const requestText = (what: Operation): string => (what.type === 'deed' ? 'a job on A2' : operationText(what))

export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'open' } {
  if (outcome.type === 'unknown') return { text: 'unknown', verdict: 'open' }
  return { text: outcome.type === 'ok' ? outcome.result : 'done', verdict: 'ok' }
}

/** A word or two for the mark on the stage. */
export function label(message: Message): string {
  switch (message.type) {
    case 'Word':
      return message.n === 1 ? 'attack at dawn' : `answer ${message.n - 1}`
    case 'Report':
      return message.status
    case 'Heard':
      return `${message.about} ${message.status}`
    case 'Say':
    case 'Signed':
      return message.value
    case 'Request':
      return operationText(message.request.operation)
    case 'PrePrepare':
      return `${message.number}: ${short(message.digest)}`
    case 'Prepare':
    case 'Commit':
      return `${message.type} ${message.number}`
    case 'Reply':
      return message.result
    case 'ViewChange':
    case 'NewView':
      return `${message.type} ${message.view}`
    default:
      return message.type
  }
}

/** What a message says, for its pill. Null for a routine message. */
export function payload(message: Message): string | null {
  switch (message.type) {
    case 'Word':
      return `${message.n}. ${letterText(message.n)}`
    case 'Report':
      return message.status === 'ok' ? null : message.status
    case 'Heard':
    case 'Checkpoint':
      return null
    case 'Signed':
      return `${message.value} · ${message.signatures.map((signature) => signature.split(':')[0]).join(' ')}`
    case 'PrePrepare':
    case 'Prepare':
    case 'Commit':
      return short(message.digest)
    case 'ViewChange':
      return `View ${message.view}?`
    case 'NewView':
      return `New view ${message.view}`
    case 'Ask':
    case 'Deed':
      return 'job'
    case 'Done':
    case 'Answer':
      return 'done'
    default:
      return label(message)
  }
}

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
