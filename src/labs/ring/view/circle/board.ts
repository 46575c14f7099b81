import { plural, who } from '../../../../kit/index.ts'
import type { TableData } from '../../../../ui/index.ts'
import { hashAt } from '../../protocol/store/positions.ts'
import { type Focus, holdingOf, setsOf } from '../../view-model/focus.ts'
import type { Moves } from '../../view-model/moves.ts'
import { copyOf } from '../../view-model/standing.ts'
import { versionText } from '../../view-model/vectors.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'

type ColorOf = (index: number) => string

/** The board beside the stalls: the keys that moved, a key's remainder or copies, or each server's share. */
export function boardOf(view: RingLabView, focus: Focus | null, moves: Moves | null, colorOf: ColorOf): TableData {
  if (moves !== null) return movesTable(moves, view.keys.length)
  if (focus === null) return sharesTable(view, colorOf)
  return view.n === 1 ? remainderTable(view, focus.key) : copiesTable(view, focus, colorOf)
}

function movesTable({ server, type, byRemainder: { length } }: Moves, total: number): TableData {
  const rowOf = (name: string, count: number, color: string) => ({
    cells: [name, { text: `${count}`, bar: { share: count / Math.max(1, total), color } }],
  })
  return {
    title: `${who(server)} ${type}s: ${length} of ${total} move`,
    rows: [rowOf('move', length, 'var(--warn)'), rowOf('stay', total - length, 'var(--line-strong)')],
  }
}

function sharesTable({ servers }: RingLabView, colorOf: ColorOf): TableData {
  const most = Math.max(1, ...servers.map(({ first }) => first))
  const rows = servers.map(({ id, first }, i) => ({
    cells: [who(id), { text: [plural(first, 'key'), `${first}`], bar: { share: first / most, color: colorOf(i) } }],
  }))
  return { title: 'Keys', rows, turns: true }
}

/** The way from a key to its server. The hash is whole, so that a reader can check it. */
function remainderTable({ servers, givenSize }: RingLabView, { key, place, owners }: KeyView): TableData {
  const count = servers.filter(({ member }) => member === 'normal' || member === 'leaving').length
  const hash = hashAt(place, givenSize)
  const steps = [
    ['the key', key],
    ['its hash', hash.toLocaleString('en')],
    [`divided by ${count}`, `remainder ${hash % count}`],
    ['its server', who(owners[0])],
  ]
  return {
    rows: steps.map(([name, text]) => ({ cells: [{ text: name, color: 'var(--dim)' }, { text }] })),
    breaksAfter: 1,
  }
}

/** What the owners of the key hold, and who stands in for them. */
function copiesTable(view: RingLabView, focus: Focus, colorOf: ColorOf): TableData {
  const { key } = focus
  const { read } = setsOf(view, focus)
  const rows = view.servers.flatMap(({ id }, i) => {
    const { versions, isOwner, isSaving, lag, hints } = holdingOf(key, id, view)
    if (!isOwner && !hints[0] && !read.includes(id)) return []
    const value = versions.map((version) => version.value ?? 'deleted').join(' | ')
    const copy = copyOf(key, id)
    const remark = lag === 'old' ? ' (old)' : isSaving ? ' (saving)' : ''
    const own = value === '' ? 'no copy' : `${value}${remark}`
    const text = isOwner ? own : hints[0] ? `${hints[0].value}, hint for ${who(hints[0].for)}` : 'stand-in, no copy'
    const wordings = copy && isOwner ? [`${text} ${versionText(copy, view.lastWrite)}`, text] : text
    const color = !isOwner ? 'var(--violet)' : lag === null ? undefined : 'var(--notice)'
    const name = { text: who(id), color: colorOf(i) }
    return { cells: [name, { text: wordings, color }] }
  })
  return { title: `Copies of ${key.key}`, rows, turns: true }
}
