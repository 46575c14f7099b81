import type { Cell, CellKind } from '../../view-model/table/cells.ts'
import type { Quorum } from '../../view-model/table/quorums.ts'
import { who } from '../../../../kit/index.ts'
import type { RingLabView } from '../../view-model/view-types.ts'

/** Each kind's mark, for a cell without room for its value, and its name. */
export const KINDS: Readonly<Record<CellKind, readonly [mark: string, name: string]>> = {
  fresh: ['●', 'stored'],
  old: ['!', 'old'],
  conflict: ['*', 'in conflict'],
  unconfirmed: ['?', 'unconfirmed'],
  saving: ['◌', 'not on disk yet'],
  siblings: ['+', 'siblings'],
  deleted: ['†', 'tombstone'],
  leftover: ['○', 'left over'],
  hint: ['h', 'hint'],
  coming: ['…', 'on its way'],
  missing: ['–', 'missing'],
  moved: ['→', 'moved away'],
  empty: ['', ''],
}

export const valueText = ({ values }: Cell): string => values.map((value) => value ?? 'deleted').join(' | ')

/** A cell's text, from long to short. */
export function cellWordings(cell: Cell): string[] {
  const value = valueText(cell)
  const [mark, name] = KINDS[cell.kind]
  const hint = `hint for ${cell.hints.map((one) => who(one.for)).join(', ')}`
  const hinted = cell.hints.length === 0 ? [] : [`${value} + ${hint}`, `${value} + hint`]
  switch (cell.kind) {
    case 'fresh':
      return [...hinted, value]
    case 'old':
      return [`old: ${value}`, `old ${value}`, 'old']
    case 'conflict':
      return [`${value}, ${name}`, `${value} ${mark}`]
    case 'unconfirmed':
      return [`${value}, ${name}`, `${mark} ${value}`]
    case 'saving':
      return [`${value}, ${name}`, `${value}, saving`, `${mark} ${value}`]
    case 'siblings':
      return [value, `${cell.values.length} siblings`, `${cell.values.length} ${mark}`]
    case 'hint':
      return [hint, name]
    case 'moved':
      return [`moved to ${who(cell.movesTo)}`, `to ${who(cell.movesTo)}`, mark]
    case 'leftover':
      return [name, ...(cell.movesTo ? [`${mark} to ${who(cell.movesTo)}`, `to ${who(cell.movesTo)}`] : []), mark]
    case 'deleted':
      return [...hinted, name, value, mark]
    case 'coming':
      return [name, 'coming', mark]
    case 'missing':
      return cell.isDue ? ['no copy yet', 'not yet', mark] : [name, 'none', mark]
    default:
      return [name, mark]
  }
}

/** All that a cell says, for screen readers and tooltips. */
export function describeCell(cell: Cell): string {
  const { kind, hints, movesTo } = cell
  const isSaid = ['fresh', 'deleted', 'hint', 'moved'].includes(kind)
  return [
    valueText(cell),
    !isSaid && KINDS[kind][1],
    cell.stamp,
    movesTo && `${kind === 'moved' || kind === 'leftover' ? 'moved' : 'moves'} to ${who(movesTo)}`,
    ...hints.map((hint) => `hint for ${who(hint.for)}: ${hint.value}`),
  ]
    .filter(Boolean)
    .join(', ')
}

export const NO_QUORUM = '⚠\uFE0E'

/** A key with too few owners loses the larger quorum first, and may still have the other. */
export const noQuorumText = ({ needs: { r, w }, sites }: RingLabView): string =>
  `no ${sites ? '' : w > r ? 'write ' : r > w ? 'read ' : ''}quorum`

const REPLIES = { write: 'confirmed', read: 'answered' }

/** What a server did for a quorum. The cell above shows its present copy, which may be newer than its answer. */
export function replyWordings({ type, values = [], servers, updated }: Quorum, id: string): string[] {
  if (!updated.includes(id)) return [REPLIES[type], '✓ here', '✓']
  // The client gets the merged answers, so only a single server's own is known.
  const had = servers.length === 1 || values.length === 0 ? values.join(' | ') || 'nothing' : 'an older copy'
  return [`had ${had}, updated since`, `had ${had} then`, 'updated since', `had ${had}`, 'was old', 'old']
}

export function quorumWordings({ type, client, values }: Quorum): string[] {
  const short = `${who(client)}’s ${type}`
  if (values === undefined) return [short]
  if (type === 'write' && values.length === 0) return [`${who(client)}’s delete`]
  return [`${who(client)} ${type === 'write' ? 'wrote' : 'read'} ${values.join(' | ') || 'nothing'}`, short]
}
