import { listOf, who } from '../../../../kit/index.ts'
import { type Box, type Cell, Table, useShows } from '../../../../ui/index.ts'
import { actorsOf, joinClocks, type KnownWrite, type VersionVector } from '../../protocol/store/versions.ts'
import { type Comparison, hasGap, signOf, vectorOf } from '../../view-model/vectors.ts'
import type { KeyView } from '../../view-model/view-types.ts'

/** A vector as a column of the board, with the entry that its own write raised. */
interface Column {
  name: string
  vector: VersionVector
  own?: string
}

const nameOf = ({ version }: KnownWrite): string => version.value ?? 'deleted'
const columnOf = (write: KnownWrite): Column => ({
  name: nameOf(write),
  vector: vectorOf(write),
  own: write.version.dot.by,
})

type BoardProps = { box: Box; of: KeyView | undefined; comparison: Comparison | null }

/** Version vectors side by side, compared entry by entry. Concurrent ones are followed by their merge. */
export function VectorBoard({ box, of: key, comparison }: BoardProps) {
  const judged = useShows('verdict') ? comparison : null
  const values = (comparison === null ? (key?.writes?.slice(-1) ?? []) : [...comparison.earlier, comparison.later]).map(
    columnOf,
  )
  const merged = { name: 'merged', vector: joined(values.slice(0, 2)) }
  // A value that replaces two siblings is compared with their merge.
  const compared = values.length > 2 ? values.toSpliced(2, 0, merged).slice(box.width > 400 ? 0 : 2) : values
  const columns: Column[] = judged?.type === 'concurrent' ? [...compared, merged] : compared
  const before = joined(values.slice(0, -1))
  const after = joined(values.slice(-1))
  // Given vectors may count writers that are no servers, such as A and B.
  const owners = Object.keys(joined(values)).every((by) => /^n\d/.test(by)) ? (key?.owners ?? []) : []
  const all = actorsOf([joined(values), Object.fromEntries(owners.slice(0, 3).map((id) => [id, 0]))])
  // Entries that differ decide, so they are the last to be left out.
  const actors = all.length * 20 <= box.height - 66 ? all : all.filter((by) => before[by] !== after[by])
  const withSign = (cells: Cell[], sign: Cell) => (judged ? cells.toSpliced(compared.length - 1, 0, sign) : cells)
  const rows = actors.map((by) => {
    const color = before[by] === after[by] ? 'var(--dim)' : 'var(--orange)'
    const entries = columns.map((one) => entryOf(one, by))
    const cells = withSign(entries, { text: signOf(before[by], after[by]), color })
    return { cells: [{ text: who(by), color: 'var(--dim)' }, ...cells] }
  })
  const names = columns.map(({ name, own }) => ({ text: name, color: own ? 'var(--ink)' : 'var(--violet)' }))
  const title = actors === all ? 'Version vectors' : `${actors.length} of ${all.length} entries`
  const heads = ['', ...withSign(names, {})]
  const foot = { text: verdictOf(judged) }
  return <Table {...{ box, heads, rows, foot }} part="vectors" title={box.height > 200 ? title : undefined} />
}

const joined = (some: readonly Column[]) => some.reduce<VersionVector>((all, { vector }) => joinClocks(all, vector), {})

const entryOf = ({ vector, own }: Column, by: string): Cell => ({
  text: `${vector[by] ?? 0}`,
  color: vector[by] ? undefined : 'var(--dim)',
  plate: Boolean(vector[by]) && {
    color: own === undefined ? 'var(--violet)' : 'var(--blue)',
    look: own === by ? 'framed' : undefined,
  },
})

function verdictOf(comparison: Comparison | null): string {
  if (comparison === null) return 'The framed entry is the one that this value’s write raised.'
  const { type, earlier, later } = comparison
  if (type === 'replaces')
    return `${nameOf(later)} is behind in no entry, so it replaces ${listOf(earlier.map(nameOf))}.`
  return [...earlier, later].some(hasGap)
    ? 'Neither writer had seen the other’s framed write, so both are kept.'
    : 'Each is ahead in some entry. They are concurrent, so both are kept.'
}
