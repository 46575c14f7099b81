import { type Level, LEVELS } from '../statements/statement.ts'
import { caught, SqlError, unsupported } from './errors.ts'
import { parseAlter, parseCreate, parseNames } from './parse-definition.ts'
import { call, parseExpression, parseOutputs, parseSelect, parseTable, parseWhere } from './parse-query.ts'
import type { Assignment, Control, Insert, Modes, OnConflict, Output, Remark, Sql } from './syntax.ts'
import { TokenReader } from './token-reader.ts'
import { type Token, tokensOf } from './tokens.ts'

const MAX_TOKENS = 4000

/** Parses the tokens of one statement, without comments or a semicolon. Throws `SqlError`. */
export function parseTokens(tokens: readonly Token[]): { sql: Sql; remarks: readonly Remark[] } {
  if (tokens.length > MAX_TOKENS)
    throw unsupported(`a statement may have ${MAX_TOKENS} words and signs; split it`, tokens[0]?.line)
  const reader = new TokenReader(tokens)
  const sql = parseStatement(reader)
  if (reader.token !== undefined) reader.fail('the end of the statement')
  return { sql, remarks: reader.remarks }
}

const parsed = new Map<string, Sql | SqlError>()

/** Parses one statement. Recent results are cached. */
export function parseSql(text: string): Sql | SqlError {
  if (parsed.size > 500) parsed.clear()
  const sql = parsed.get(text) ?? caught(() => parseTokens(tokensOf(text).filter(({ kind }) => kind !== 'comment')).sql)
  parsed.set(text, sql)
  return sql
}

/** The statements of a text, split at its semicolons. */
export function splitStatements(text: string): string[] {
  const statements: Token[][] = [[]]
  for (const token of tokensOf(text))
    if (token.kind === 'sign' && token.text === ';') statements.push([])
    else if (token.kind !== 'comment') statements.at(-1)?.push(token)
  return statements.filter(({ length }) => length > 0).map((tokens) => text.slice(tokens[0]?.start, tokens.at(-1)?.end))
}

/** Statements that have no effect on the tables or the transactions, and the reason for the user. */
const IGNORED: readonly (readonly [phrases: string[], why: string])[] = [
  [['use', 'create database', 'drop database', 'create schema', 'set search_path'], 'there is one database'],
  [['alter database'], 'choose versions or locks below the stage'],
  [['go', 'set nocount', 'set names', 'print'], 'it does not affect the tables'],
  [['select pg_sleep', 'select sleep', 'do sleep', 'waitfor'], 'the order of the statements sets the timing'],
  [
    [
      'show',
      'select current_setting',
      'select txid_current',
      'select pg_backend_pid',
      'select @@transaction_isolation',
    ],
    'the server’s settings and ids are not modelled',
  ],
  [['\\'], 'commands of psql are not run'],
]

function parseStatement(reader: TokenReader): Sql {
  const first = reader.peek()
  const second = reader.peek(1)
  const ignored = IGNORED.find(([phrases]) => reader.took(...phrases))
  if (ignored !== undefined) {
    while (reader.token !== undefined) {
      if (first === 'select' && reader.peek() === 'from')
        reader.refuse(`${second.toUpperCase()} is not supported in a query of a table; leave it out`)
      reader.skip()
    }
    return { type: 'ignored', why: ignored[1], isQuery: first === 'select' }
  }
  if (reader.took('select')) return parseSelect(reader)
  if (reader.took('insert into', 'insert')) return parseInsert(reader)
  const change = reader.take('update', 'delete from', 'delete')
  if (change !== null) return parseChange(reader, change === 'update')
  if (reader.took('create')) return parseCreate(reader)
  if (reader.took('alter table')) return parseAlter(reader)
  if (!reader.took('drop table if exists', 'drop table')) return parseControl(reader)
  const names = reader.list(() => reader.tableName())
  return { type: 'dropTables', names, cascades: reader.took('cascade') }
}

function parseControl(reader: TokenReader): Control {
  if (reader.took('set')) return parseSet(reader)
  const word =
    reader.take('begin', 'start', 'commit', 'end', 'rollback', 'abort') ??
    reader.fail('BEGIN, SELECT, INSERT, UPDATE, DELETE, COMMIT, ROLLBACK or CREATE TABLE')
  reader.take('transaction', 'tran', 'work')
  if (reader.peek() === 'to') reader.refuse('savepoints are not supported; roll back the whole transaction')
  if (reader.peek() === 'and') reader.refuse('AND CHAIN is not supported; write BEGIN in the next line')
  if (word === 'begin' || word === 'start') return { type: 'begin', ...parseModes(reader) }
  return { type: word === 'commit' || word === 'end' ? 'commit' : 'rollback' }
}

function parseModes(reader: TokenReader): { modes: Modes; isSnapshot: boolean } {
  const modes: { level?: Level; readOnly?: boolean } = {}
  let isSnapshot = false
  do {
    if (reader.took('isolation level')) {
      const level = reader.take(...LEVELS, 'snapshot') ?? reader.fail(`an isolation level (${LEVELS.join(', ')})`)
      isSnapshot = level === 'snapshot'
      modes.level = level === 'snapshot' ? 'repeatable read' : level
    }
    const access = reader.take('read only', 'read write')
    if (access !== null) modes.readOnly = access === 'read only'
  } while (reader.took(',') || reader.peek() === 'isolation')
  return { modes, isSnapshot }
}

function parseSet(reader: TokenReader): Control {
  if (reader.took('session characteristics as transaction', 'session transaction', 'global transaction'))
    return { type: 'setSession', ...parseModes(reader) }
  if (reader.took('transaction', 'local transaction')) return { type: 'setTransaction', ...parseModes(reader) }
  reader.take('session', 'local')
  const name =
    reader.take('autocommit', '@@autocommit', 'transaction_isolation', 'default_transaction_isolation') ??
    reader.refuse('SET is only supported for the isolation level and autocommit; leave this one out')
  reader.take('=', 'to')
  const { text } = reader.skip()
  const value = text.toLowerCase().replace('-', ' ')
  if (name.endsWith('autocommit')) {
    if (!/^(?:0|1|on|off|true|false)$/.test(value)) reader.refuse(`autocommit is 0 or 1, found “${value}”`)
    return { type: 'setAutocommit', on: /^(?:1|on|true)$/.test(value) }
  }
  const level = LEVELS.find((one) => one === value) ?? reader.fail(`an isolation level (${LEVELS.join(', ')})`)
  return {
    type: name === 'transaction_isolation' ? 'setTransaction' : 'setSession',
    modes: { level },
    isMySql: text.includes('-'),
  }
}

function parseChange(reader: TokenReader, isUpdate: boolean): Sql {
  const table = parseTable(reader)
  if (reader.peek() === ',') reader.refuseJoin()
  if (isUpdate) reader.expect('set')
  const set = isUpdate ? parseAssignments(reader) : null
  if (reader.peek() === 'from') reader.refuseJoin()
  const rest = { table, where: parseWhere(reader), returning: parseReturning(reader) }
  return set === null ? { type: 'delete', ...rest } : { type: 'update', set, ...rest }
}

const parseReturning = (reader: TokenReader): Output[] => (reader.took('returning') ? parseOutputs(reader) : [])

function parseAssignments(reader: TokenReader): Assignment[] {
  return reader.list(() => {
    const column = reader.tableName()
    // SQL Server's `a += 1`.
    const sign = reader.take('+', '-', '*')
    reader.expect('=')
    const value = parseExpression(reader)
    return { column, value: sign === null ? value : call(sign, { type: 'column', table: null, name: column }, value) }
  })
}

function parseInsert(reader: TokenReader): Insert {
  const name = reader.tableName()
  const table = { name, alias: reader.took('as') ? reader.name() : name }
  const columns = reader.peek() === '(' && reader.peek(1) !== 'select' ? parseNames(reader) : null
  const source = parseSource(reader)
  if (reader.took('on duplicate'))
    reader.refuse('ON DUPLICATE KEY is MySQL; write ON CONFLICT (column) DO UPDATE SET …')
  const onConflict = reader.took('on conflict') ? parseOnConflict(reader) : null
  return { type: 'insert', table, columns, source, onConflict, returning: parseReturning(reader) }
}

function parseSource(reader: TokenReader): Insert['source'] {
  if (reader.peek() === '(') return reader.nested(() => reader.inBrackets(() => parseSource(reader)))
  const word = reader.expect('values', 'select', 'default values')
  if (word === 'select') return parseSelect(reader)
  return word === 'values'
    ? reader.list(() => reader.inBrackets(() => reader.list(() => parseExpression(reader))))
    : [[]]
}

function parseOnConflict(reader: TokenReader): OnConflict {
  const target = reader.took('on constraint') ? reader.name() : reader.peek() === '(' ? parseNames(reader) : null
  if (reader.expect('do nothing', 'do update set') === 'do nothing') return { target, set: null, where: null }
  if (target === null)
    throw new SqlError('42601', 'ON CONFLICT DO UPDATE needs the columns of a unique constraint', reader.line)
  return { target, set: parseAssignments(reader), where: parseWhere(reader) }
}
