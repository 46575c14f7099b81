import { call, parseExpression, parseType, parseWhere } from './parse-query.ts'
import type { ColumnDefinition, Constraint, Definition, References } from './syntax.ts'
import type { TokenReader } from './token-reader.ts'

/** Parses what follows CREATE. */
export function parseCreate(reader: TokenReader): Definition {
  const index = reader.take('unique index', 'index')
  if (index !== null) return parseIndex(reader, index === 'index' ? 'index' : 'unique')
  if (!reader.took('table', 'unlogged table'))
    reader.refuse(`CREATE ${reader.peek().toUpperCase()} is not supported; only tables and indexes can be created`)
  const ifNotExists = reader.took('if not exists')
  const name = reader.tableName()
  const columns: ColumnDefinition[] = []
  const constraints: Constraint[] = []
  reader.inBrackets(() =>
    reader.list(() => {
      if (isAtConstraint(reader)) constraints.push(parseConstraint(reader, null))
      else columns.push(parseColumn(reader, constraints))
    }),
  )
  if (/^(?:engine|default|charset)$/.test(reader.peek())) {
    reader.remark('table options have no effect')
    reader.skipRest()
  }
  return { type: 'createTable', name, ifNotExists, columns, constraints }
}

/** Parses what follows ALTER TABLE. */
export function parseAlter(reader: TokenReader): Definition {
  reader.take('only')
  const name = reader.tableName()
  if (!reader.took('add') || !isAtConstraint(reader))
    reader.refuse('ALTER TABLE can only add a constraint; make other changes in CREATE TABLE')
  return { type: 'addConstraints', name, constraints: [parseConstraint(reader, null)] }
}

function parseIndex(reader: TokenReader, type: 'index' | 'unique'): Definition {
  reader.take('if not exists')
  const name = reader.isAtName ? reader.name() : null
  reader.expect('on')
  const table = reader.tableName()
  reader.take('using btree')
  const columns = parseNames(reader)
  const where = parseWhere(reader)
  return { type: 'addConstraints', name: table, constraints: [{ type, name, columns, ...(where && { where }) }] }
}

export const parseNames = (reader: TokenReader): string[] =>
  reader.inBrackets(() => reader.list(() => reader.name('the name of a column')))

/** MySQL writes an index as `KEY name (a)`; PostgreSQL allows a column called `key`. */
const isAtConstraint = (reader: TokenReader): boolean =>
  /^(?:constraint|primary|unique|check|foreign|exclude)$/.test(reader.peek()) ||
  (/^(?:key|index)$/.test(reader.peek()) &&
    (reader.peek(1) === '(' || (reader.peek(2) === '(' && !/char|numeric|decimal|^int$/.test(reader.peek(1)))))

/** A constraint of this column, or of the table for null. */
function parseConstraint(reader: TokenReader, column: string | null): Constraint {
  let name = reader.took('constraint') ? reader.name() : null
  if (reader.took('check')) return { type: 'check', name, condition: reader.inBrackets(() => parseExpression(reader)) }
  const own = column === null ? [] : [column]
  const columns = reader.took('foreign key') && reader.peek() === '(' ? parseNames(reader) : own
  if (reader.took('references')) return { type: 'foreign key', name, columns, ...parseReferences(reader) }
  const kind =
    reader.take('primary key', 'unique key', 'unique index', 'unique', 'key', 'index') ??
    reader.fail('PRIMARY KEY, UNIQUE, CHECK, NOT NULL, DEFAULT or a comma')
  if (column === null && reader.isAtName) name = reader.name()
  const type = kind === 'primary key' ? kind : kind.startsWith('unique') ? 'unique' : 'index'
  return { type, name, columns: column === null ? parseNames(reader) : own }
}

/** Parses what follows REFERENCES. */
function parseReferences(reader: TokenReader): Omit<References, 'type' | 'name' | 'columns'> {
  const parent = reader.tableName()
  const parentColumns = reader.peek() === '(' ? parseNames(reader) : null
  let onDelete: References['onDelete'] = 'no action'
  let onUpdate: References['onUpdate'] = 'no action'
  while (reader.peek() === 'on') {
    const event = reader.expect('on delete', 'on update')
    const action = reader.expect('cascade', 'restrict', 'no action', 'set null', 'set default')
    if (event === 'on delete') onDelete = action
    else onUpdate = action
  }
  const clause = reader.take('match', 'deferrable', 'not deferrable', 'initially', 'not valid')
  if (clause !== null) reader.refuse(`${clause.toUpperCase()} is not supported; leave it out`)
  return { parent, parentColumns, onDelete, onUpdate }
}

/** Adds the column's constraints to `constraints`. */
function parseColumn(reader: TokenReader, constraints: Constraint[]): ColumnDefinition {
  const name = reader.name('the name of a column')
  let initial: ColumnDefinition['initial'] = reader.peek().endsWith('serial') ? 'serial' : null
  const type = parseType(reader)
  let notNull = false
  let isGenerated = false
  while (reader.token !== undefined && !/^[,)]$/.test(reader.peek())) {
    if (reader.peek() === 'generated' && reader.peek(1) === 'always') isGenerated = true
    if (reader.took('not null')) notNull = true
    else if (reader.took('comment')) reader.skip()
    else if (reader.took('default')) initial = parseExpression(reader)
    else if (reader.took(...SERIAL)) {
      initial = 'serial'
      skipSequenceOptions(reader)
    } else if (reader.took('unsigned')) {
      const condition = call('>=', { type: 'column', table: null, name }, { type: 'literal', value: 0, of: 'integer' })
      constraints.push({ type: 'check', name: null, condition })
    } else if (!reader.took('null')) constraints.push(parseConstraint(reader, name))
  }
  return { name, type, notNull: notNull || initial === 'serial', initial, ...(isGenerated && { isGenerated }) }
}

/** SQL Server's `IDENTITY(1, 1)`. */
function skipSequenceOptions(reader: TokenReader): void {
  const numbers = reader.peek() === '(' ? reader.inBrackets(() => reader.list(() => reader.count())) : []
  if (numbers.some((one) => one !== 1))
    reader.refuse('an identity column starts at 1 and counts by 1; write IDENTITY(1, 1)')
}

const SERIAL = ['generated always as identity', 'generated by default as identity', 'auto_increment', 'identity']
