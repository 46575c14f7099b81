import {
  castName,
  hasMistake,
  type Headline,
  headlines,
  listOf,
  subjects,
  type SuggestionContext,
} from '../../../kit/index.ts'
import { deviceOf, type Id } from '../protocol/ids.ts'
import { DELETED } from '../protocol/map.ts'
import { type Char, isVisible } from '../protocol/char-list.ts'
import { START } from '../protocol/text.ts'
import type { Action } from '../types.ts'
import type { CrdtView, DeviceView } from '../view-model/view-types.ts'
import { mergeRule } from './rules.ts'
import { authorOf, idText, quote, sumText } from './words.ts'

const IDS = 'An id is a number and its author’s initial. The number counts first, and the author breaks a tie.'

/** What the merge has made of competing updates, once all laptops agree. */
export function merged(view: CrdtView, { done, last }: SuggestionContext): Headline | null {
  const [device] = view.devices
  if (device === undefined) return null
  if (view.data === 'map') return conflict(device)
  if (hasMistake(view)) return null
  if (view.data === 'set') return survivor(device, done)
  const latest = last?.type === 'act' ? last.action.type : last?.type
  if (!['online', 'mend', 'restart', 'resume'].includes(latest ?? '')) return null
  if (view.data === 'text') return neighbours(device)
  const totals = device.totals.map(
    ({ actor, added, subtracted }) => `${authorOf(actor)} ${sumText(added, subtracted, false)}`,
  )
  const text = `All laptops have the same totals again: ${listOf(totals, { max: 3 })}.`
  return headlines.calm(text, subjects.headline('merge'), { why: mergeRule(view) })
}

const whose = ({ actor }: Id, value: string): string =>
  `${authorOf(actor)}’s ${value === DELETED ? 'deletion' : quote(value, 12)}`

function conflict({ fields }: DeviceView): Headline | null {
  const field = fields.find(({ writes }) => writes.length > 1)
  const [winner, other] = field?.writes ?? []
  if (winner === undefined || other === undefined) return null
  const [shown, kept] = [winner, other].map(({ id, value }) => whose(id, value))
  const text = `All laptops show ${shown}, and keep ${kept} as a conflict. Click it to choose it.`
  const why = `Neither write had seen the other, so both are kept. ${shown} is shown because its id ${idText(winner.id)} is greater than ${idText(other.id)}.\n${IDS}`
  return headlines.calm(text, subjects.headline('merge', { key: field?.key }), { why })
}

/** The item of the user's latest update, if one laptop has removed it and another's add keeps it. */
function survivor({ items }: DeviceView, done: SuggestionContext['done']): Headline | null {
  const updates = done.flatMap((one) => {
    const action = one.type === 'act' ? (one.action as Action) : null
    return one.type === 'act' && action !== null && 'item' in action ? { ...action, by: one.process } : []
  })
  const { item, tags = [] } = items.find((one) => one.item === updates.at(-1)?.item) ?? {}
  const by = updates.findLast((one) => one.type === 'remove' && one.item === item)?.by
  const [gone, kept] = [true, false].map((isRemoved) => tags.findLast(({ removed }) => removed === isRemoved)?.id)
  if (by === undefined || gone === undefined || kept === undefined || deviceOf(kept.actor) === by) return null
  const text = `${quote(item, 14)} stays on all laptops: ${castName(by)}’s remove never saw ${authorOf(kept.actor)}’s add, ${idText(kept)}.`
  const why = `Each add makes a tag, named by a number and its author’s initial. A remove turns only the tags that it has seen into tombstones, such as ${idText(gone)}. ${idText(kept)} is left, and one tag is enough.`
  return headlines.calm(text, subjects.headline('merge', { key: item }), { why })
}

/** What the author of this character typed from it on, in one go. */
function typedFrom(first: Char, chars: DeviceView['chars']): string {
  const rest = chars.slice(chars.indexOf(first))
  const end = rest.findIndex(({ id }, i) => id.actor !== first.id.actor || id.counter !== first.id.counter + i)
  const text = rest.slice(0, end < 0 ? undefined : end).reduce((all, one) => all + (isVisible(one) ? one.char : ''), '')
  return text.trim() || text
}

/** The latest two characters that different people typed at one place. */
function neighbours({ chars }: DeviceView): Headline | null {
  const firstAfter = new Map<string, Char>()
  let pair: [Char, Char] | undefined
  for (const char of chars) {
    if (char.id.actor === START || char.deletedBy.length > 0) continue
    const place = char.left === null ? '' : idText(char.left)
    const first = firstAfter.get(place)
    if (first === undefined) firstAfter.set(place, char)
    else if (first.id.actor !== char.id.actor && first.id.counter > (pair?.[0].id.counter ?? 0)) pair = [first, char]
  }
  if (pair === undefined) return null
  const [a, b] = pair
  const typed = (first: Char) => whose(first.id, typedFrom(first, chars))
  const text = `Both edits are kept. On all laptops, ${authorOf(a.id.actor)}’s text stands before ${authorOf(b.id.actor)}’s.`
  const why = `${typed(a)} and ${typed(b)} were typed at the same place. They begin with the ids ${idText(a.id)} and ${idText(b.id)}, and the greater goes first.\n${IDS}`
  return headlines.calm(text, subjects.headline('merge'), { why })
}
