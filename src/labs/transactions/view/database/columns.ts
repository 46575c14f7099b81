import type { DatabaseView, RowView, VersionView } from '../../view-model/view-types.ts'

export interface Column {
  name: string
  /** Its place among a version's cells. */
  index: number
}

/**
 * The columns of a table besides its key. `main` are those that have changed, or else the one that a statement sets, or
 * else the last. They are always shown, and `others` only if there is room.
 */
export function columnsOf({ tables, rows, lines, sessions }: DatabaseView, table: string) {
  const { columns = [], keys = [] } = tables.find(({ name }) => name === table) ?? {}
  const own = rows.filter((row) => row.table === table)
  // Without a primary key, the first column names a row.
  const isKey = ({ name, index }: Column) =>
    keys.length > 0
      ? keys.includes(name)
      : index === 0 && own.every(({ id, versions }) => id.endsWith(versions[0]?.cells[0] ?? ''))
  const all = columns.map((name, index) => ({ name, index })).filter((column) => !isKey(column))
  const changed = all.filter(({ index }) =>
    own.some(({ versions }) => new Set(versions.flatMap(({ cells }) => cells[index] ?? [])).size > 1),
  )
  const updates = [...lines, ...sessions.flatMap(({ next }) => next)].map(({ text }) => text.toLowerCase())
  const set = all.filter(({ name }) => updates.some((sql) => sql.includes(`set ${name.toLowerCase()}`)))
  const main = [changed, set, all.slice(-1)].find(({ length }) => length > 0) ?? []
  return {
    key: columns.filter((name, index) => isKey({ name, index })),
    main,
    others: all.filter((one) => !main.includes(one)),
  }
}

/** A version whose value holds only the main columns. */
export function inShort(database: DatabaseView, { table }: Pick<RowView, 'table'>, version: VersionView): VersionView {
  const { main, others } = columnsOf(database, table)
  if (others.length === 0 || version.value === null) return version
  return { ...version, value: main.map(({ index }) => version.cells[index]).join(', ') }
}
