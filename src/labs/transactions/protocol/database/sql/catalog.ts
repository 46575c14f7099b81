import { Binder, columnIndex } from './binder.ts'
import { SqlError, unsupported } from './errors.ts'
import { type Catalog, type Column, constant, type ForeignKey, type Table, type Term } from './plans.ts'
import {
  type ColumnDefinition,
  type Definition,
  type Expression,
  type References,
  type TableConstraint,
  walk,
} from './syntax.ts'
import { assigned, condition } from './typing.ts'
import { NUMBERS } from './values.ts'

export const MAX_TABLES = 4
const MAX_COLUMNS = 30

export const NO_TABLES: Catalog = { tables: [], foreignKeys: [], isDefault: false }

const required = (name: string, type: Column['type']['name']): Column => ({
  name,
  type: { name: type },
  notNull: true,
  initial: constant(null, type),
})

/** The table of the setting `rows`. */
export const DEFAULT_CATALOG: Catalog = {
  isDefault: true,
  foreignKeys: [],
  tables: [
    {
      name: 't',
      columns: [required('id', 'key'), required('value', 'bigint')],
      indexes: [{ name: 't_pkey', columns: [0], isUnique: true, where: null }],
      checks: [],
      primaryKey: [0],
    },
  ],
}

export const tableNamed = (catalog: Catalog, name: string): Table =>
  new Binder(catalog).source({ name, alias: name }).table

/** The catalog after a definition. Throws `SqlError`. */
export function define(catalog: Catalog, definition: Definition): Catalog {
  if (definition.type === 'dropTables') return without(catalog, definition)
  const defined = withTable(catalog, definition)
  if (defined === catalog) return catalog
  // Foreign keys come last, because one may reference its own table.
  const foreignKeys = [...defined.foreignKeys]
  for (const one of definition.constraints)
    if (one.type === 'foreign key') foreignKeys.push(foreignKeyOf({ ...defined, foreignKeys }, definition.name, one))
  return { ...defined, foreignKeys }
}

function without(catalog: Catalog, { names, cascades }: Extract<Definition, { type: 'dropTables' }>): Catalog {
  const others = catalog.foreignKeys.filter(({ child }) => !names.includes(child.table))
  const needed = others.find(({ parent }) => names.includes(parent.table))
  if (needed !== undefined && !cascades)
    throw new SqlError(
      '2BP01',
      `cannot drop table ${needed.parent.table} because ${needed.child.table} references it; add CASCADE`,
    )
  return {
    ...catalog,
    tables: catalog.tables.filter(({ name }) => !names.includes(name)),
    foreignKeys: others.filter(({ parent }) => !names.includes(parent.table)),
  }
}

function withTable(catalog: Catalog, definition: Exclude<Definition, { type: 'dropTables' }>): Catalog {
  const { tables } = catalog
  const { name } = definition
  const constraints = definition.constraints.filter((one) => one.type !== 'foreign key')
  if (definition.type === 'addConstraints') {
    const table = tableNamed(catalog, name)
    return { ...catalog, tables: tables.map((one) => (one === table ? constraints.reduce(constrained, one) : one)) }
  }
  if (tables.some((one) => one.name === name)) {
    if (definition.ifNotExists) return catalog
    throw new SqlError('42P07', `relation "${name}" already exists`)
  }
  if (tables.length === MAX_TABLES)
    throw unsupported(`a script may have ${MAX_TABLES} tables; leave out “${name}” or another`)
  const bare: Table = { name, columns: columnsOf(definition.columns), indexes: [], checks: [], primaryKey: null }
  // PostgreSQL creates the index of the primary key first.
  const ordered = constraints.toSorted((a, b) => Number(b.type === 'primary key') - Number(a.type === 'primary key'))
  return { ...catalog, tables: [...tables, ordered.reduce(constrained, bare)] }
}

function columnsOf(definitions: readonly ColumnDefinition[]): Column[] {
  if (definitions.length > MAX_COLUMNS || definitions.length === 0)
    throw unsupported(`a table has 1 to ${MAX_COLUMNS} columns, found ${definitions.length}`)
  return definitions.map(({ initial, ...column }, i): Column => {
    if (definitions.findIndex(({ name }) => name === column.name) !== i)
      throw new SqlError('42701', `column "${column.name}" specified more than once`)
    if (initial === 'serial' || initial === null)
      return { ...column, initial: initial ?? constant(null, column.type.name) }
    return { ...column, initial: assigned(new Binder(null).term(initial, { levels: [] }), column) }
  })
}

function constrained(table: Table, constraint: TableConstraint): Table {
  if (constraint.type === 'check') {
    const used = new Set(walk(constraint.condition).flatMap((one) => (one.type === 'column' ? [one.name] : [])))
    const name = constraint.name ?? freeName(table, [...(used.size === 1 ? used : []), 'check'])
    const checks = [...table.checks, { name, condition: conditionOn(table, constraint.condition) }]
    // PostgreSQL tests them in the order of their names.
    return { ...table, checks: checks.toSorted((a, b) => (a.name < b.name ? -1 : 1)) }
  }
  const { type, where } = constraint
  const columns = constraint.columns.map((name) => columnIndex(table, name))
  const parts =
    type === 'primary key'
      ? ['pkey']
      : [...constraint.columns, type === 'unique' && where === undefined ? 'key' : 'idx']
  const index = {
    name: constraint.name ?? freeName(table, parts),
    columns,
    isUnique: type !== 'index',
    where: where === undefined ? null : conditionOn(table, where),
  }
  const indexed = { ...table, indexes: [...table.indexes, index] }
  if (type !== 'primary key') return indexed
  if (table.primaryKey !== null)
    throw new SqlError('42P16', `multiple primary keys for table "${table.name}" are not allowed`)
  const strict = table.columns.map((column, i) => (columns.includes(i) ? { ...column, notNull: true } : column))
  return { ...indexed, columns: strict, primaryKey: columns }
}

function foreignKeyOf(catalog: Catalog, table: string, references: References): ForeignKey {
  const { onDelete, onUpdate } = references
  if (onDelete === 'set default' || onUpdate === 'set default')
    throw unsupported('SET DEFAULT is not supported in a foreign key; write SET NULL, CASCADE or RESTRICT')
  const child = tableNamed(catalog, table)
  const parent = tableNamed(catalog, references.parent)
  const columns = references.columns.map((name) => columnIndex(child, name))
  const keys = referencedColumns(parent, references.parentColumns)
  const name = references.name ?? freeName(child, [...references.columns, 'fkey'], catalog.foreignKeys)
  if (columns.length !== keys.length)
    throw new SqlError('42830', 'number of referencing and referenced columns for foreign key disagree')
  for (const [i, key] of keys.entries()) {
    const from = child.columns[columns[i] as number] as Column
    const to = parent.columns[key] as Column
    if (!canReference(from, to))
      throw new SqlError(
        '42804',
        `foreign key "${name}": ${from.name} is ${from.type.name}, and ${to.name} is ${to.type.name}; give them one type`,
      )
    if (from.isGenerated === true && onUpdate === 'cascade')
      throw unsupported(`ON UPDATE CASCADE cannot set ${from.name}, which is GENERATED ALWAYS; leave one out`)
  }
  return { name, child: { table, columns }, parent: { table: parent.name, columns: keys }, onDelete, onUpdate }
}

const canReference = ({ type: { name: from } }: Column, { type: { name: to } }: Column): boolean =>
  from === to || (from !== 'numeric' && NUMBERS.includes(from) && NUMBERS.includes(to))

function referencedColumns(parent: Table, names: References['parentColumns']): readonly number[] {
  const columns = names?.map((name) => columnIndex(parent, name)) ?? parent.primaryKey
  if (columns === null)
    throw new SqlError('42704', `there is no primary key for referenced table "${parent.name}"; add one`)
  const isKey = parent.indexes.some(
    ({ isUnique, where, columns: own }) =>
      isUnique && where === null && own.length === columns.length && own.every((one) => columns.includes(one)),
  )
  if (isKey) return columns
  throw new SqlError(
    '42830',
    `there is no unique constraint matching given keys for referenced table "${parent.name}"; add UNIQUE`,
  )
}

const conditionOn = (table: Table, expression: Expression): Term =>
  condition(new Binder(null).term(expression, { levels: [[{ alias: table.name, table, slot: 0 }]] }), 'CHECK')

/** The name that PostgreSQL gives a constraint: `accounts_balance_check`, then `accounts_balance_check1`. */
function freeName(table: Table, parts: readonly string[], others: readonly ForeignKey[] = []): string {
  const taken = new Set([...table.checks, ...table.indexes, ...others].map(({ name }) => name))
  const base = [table.name, ...parts].join('_')
  let name = base
  for (let n = 1; taken.has(name); n++) name = `${base}${n}`
  return name
}

/** The table of the short statements: the first that has a primary key and one other column, an integer. */
export function keyValueTable({ tables }: Catalog): { table: Table; id: number; value: number } | null {
  for (const table of tables) {
    const id = table.primaryKey?.length === 1 ? (table.primaryKey[0] as number) : -1
    if (table.columns.length === 2 && /int/.test(table.columns[1 - id]?.type.name ?? ''))
      return { table, id, value: 1 - id }
  }
  return null
}
