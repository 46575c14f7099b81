import { byType, castName, clientName, plural, type ProcessId, who } from '../../../kit/index.ts'
import { EVERYBODY, type Totals } from '../protocol/counter.ts'
import { deviceOf, type Id } from '../protocol/ids.ts'
import { DELETED } from '../protocol/map.ts'
import type { Message, Op } from '../protocol/messages.ts'
import type { Outcome, Request } from '../protocol/requests.ts'
import { itemsOf, type Tag } from '../protocol/set.ts'
import { START } from '../protocol/text.ts'
import type { Action } from '../types.ts'

export const nameOf = (id: ProcessId): string => (/^n\d$/.test(id) ? `${castName(id)}’s laptop` : clientName(id))

/** The client that owns a device. */
export const ownerOf = (device: ProcessId): ProcessId => `c${device.slice(1)}`

/** The person behind an actor. A prime marks the identity that a device took after it lost its disk. */
export const authorOf = (actor: string): string => `${castName(deviceOf(actor))}${actor.includes('.') ? '′' : ''}`

/** `3A` is Ada’s operation with the counter 3. The characters of the starting text have only a number. */
export const idText = ({ counter, actor }: Id): string =>
  actor === START ? `${counter}` : `${counter}${authorOf(actor).replace(/[a-z]+/, '')}`

/** Whether a character belongs to the one before it: a combining mark, a skin tone or a part of a joined emoji. */
export const joins = (before: string, char: string): boolean =>
  /[\p{M}\p{Emoji_Modifier}\u200d]/u.test(char) || before.endsWith('\u200d')

/** A text on one line, in at most `most` characters. */
export function shortText(text: string, most: number): string {
  const chars = Array.from(text.replaceAll('\n', '↵'))
  if (chars.length <= most) return chars.join('')
  let cut = most - 1
  while (cut > 0 && joins(chars[cut - 1] ?? '', chars[cut] ?? '')) cut--
  return `${chars.slice(0, cut).join('')}…`
}

/** A refused command may hold anything in place of a text. */
export const quote = (text: unknown, most = 30): string => `“${shortText(String(text), most)}”`

export const NOUNS = { text: 'text', counter: 'count', set: 'list', map: 'entry' }

export const signed = (n: number): string => (n < 0 ? `−${-n}` : `${n}`)

export function requestText(request: Request): string {
  switch (request.type) {
    case 'count':
      return request.by > 0 ? `+${request.by}` : signed(request.by)
    case 'add':
    case 'remove':
      return `${request.type} ${request.item}`
    case 'write':
      return `${request.key} ← ${request.value}`
    case 'delete':
    case 'read':
      return `${request.type} ${request.key}`
    default:
      return request.insert === '' ? 'delete' : `type ${quote(request.insert)}`
  }
}

export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'failed' | 'open' } {
  if (outcome.type === 'read') return { text: outcome.values.join(' / ') || 'nothing', verdict: 'ok' }
  if (outcome.type === 'refused') return { text: outcome.why, verdict: 'failed' }
  return { text: outcome.type, verdict: outcome.type === 'saved' ? 'ok' : 'open' }
}

/** A phrase that follows “You”. */
export const actionText = byType<Action, string, [device: ProcessId]>({
  synchronise: ({ peer }, device) => `had ${who(device)} synchronise with ${who(peer)}`,
  offline: (_, device) => `took ${who(device)} offline`,
  online: (_, device) => `put ${who(device)} online`,
  count: (action, device) => `counted ${requestText(action)} on ${who(device)}`,
  add: ({ item }, device) => `added ${item} on ${who(device)}`,
  remove: ({ item }, device) => `removed ${item} on ${who(device)}`,
  edit: ({ insert, remove }, device) =>
    `${insert === '' ? `deleted ${plural(remove, 'character')}` : `typed ${quote(insert)}`} on ${who(device)}`,
})

/** Operations in a few words. With `isPlaced`, a single piece of typing says where it goes, and a write has its id. */
export function opsText(ops: readonly Op[], isPlaced: boolean): string {
  const [first] = ops
  if (first === undefined) return 'nothing'
  if (first.type === 'write') {
    const text = shortText(first.value === DELETED ? `delete ${first.key}` : `${first.key} = ${first.value}`, 22)
    return ops.length > 1 ? plural(ops.length, 'write') : isPlaced ? `${text} (${idText(first.id)})` : text
  }
  const inserts = ops.filter((op) => op.type === 'insert')
  const [head] = inserts
  if (head === undefined) {
    if (first.type !== 'delete' || ops.length > 1 || !isPlaced) return `delete ${plural(ops.length, 'character')}`
    return first.position === null ? `delete id ${idText(first.target)}` : `delete position ${first.position}`
  }
  const text = inserts.map(({ char }) => char).join('')
  const typed = quote(text.trim() || text, 16)
  if (inserts.length < ops.length) return `${typed}, ${plural(ops.length - inserts.length, 'deletion')}`
  if (!isPlaced || inserts.some(({ left }, i) => i > 0 && left?.counter !== inserts[i - 1]?.id.counter)) return typed
  if (head.position !== null) return `${typed} at position ${head.position}`
  return head.left === null ? `${typed} at the start` : `${typed} after id ${idText(head.left)}`
}

export const label = (message: Message): string => message.type.toLowerCase()

export function payload(message: Message): string | null {
  if (message.type === 'Operations')
    return opsText(message.ops, message.ops[0]?.type !== 'insert' || message.ops[0].position !== null)
  if (message.type !== 'State') return null
  return totalsText(message.totals) || tagsText(message.tags) || null
}

/** The items of a set. A single item has its tags, so that a removal can be told from an add. */
function tagsText(tags: readonly Tag[]): string {
  const [first] = tags
  if (first === undefined || tags.length > 2 || tags.some(({ item }) => item !== first.item))
    return shortText(itemsOf(tags).join(', '), 18)
  const states = tags.map(({ id, removed }) => `${idText(id)}${removed ? ' removed' : ''}`)
  return `${shortText(first.item, 10)}: ${states.join(', ')}`
}

/** An author's two totals stay apart, because each merges by itself. */
export function sumText(added: number, subtracted: number, isTicket: boolean): string {
  if (isTicket) return added > 0 ? `${subtracted}, +${added}` : `${subtracted}`
  return subtracted > 0 ? `${added} − ${subtracted}` : signed(added)
}

export function totalsText({ added, subtracted }: Totals, isTicket = false): string {
  const actors = Object.keys({ ...added, ...subtracted }).toSorted()
  const named = actors.map((actor) =>
    actor === EVERYBODY
      ? signed(added[actor] ?? 0)
      : `${authorOf(actor)} ${isTicket ? 'sold ' : ''}${sumText(added[actor] ?? 0, subtracted[actor] ?? 0, isTicket)}`,
  )
  return actors.length > 2 ? 'totals' : named.join(', ')
}

/** Reads and writes of the map have the common words. */
export function requestWords(what: Request) {
  if (what.type === 'read' || what.type === 'write') return null
  if (what.type === 'delete') return { request: `deletion of ${what.key}`, success: 'is saved' }
  const change = 'item' in what ? `${what.type === 'add' ? 'addition' : 'removal'} of ${what.item}` : 'edit'
  return { request: what.type === 'count' ? `count of ${requestText(what)}` : change, success: 'is saved' }
}
