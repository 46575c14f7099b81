import { fail, ok, type Result } from '../../../../../kit/index.ts'
import { conditionProblem, LONGEST_EXPRESSION, type Row, valueProblem } from './expression.ts'

/** What a session can ask of the database. Outside of `begin` and `commit`, a statement is a transaction of its own. */
export type Statement =
  | ShortStatement
  /** `minCount`: the application sends it only if its transaction has counted at least so many rows (`computed.ts`). */
  | { readonly type: 'sql'; readonly text: string; readonly minCount?: number }

/** The short language of scenarios. `where` and `set` are expressions over `id` and `value` (`expression.ts`). */
export type ShortStatement =
  /** Without a level, it takes that of the configuration. */
  | { readonly type: 'begin'; readonly level?: Level }
  | ShortData
  | { readonly type: 'commit' }
  | { readonly type: 'rollback' }

export type ShortData =
  | { readonly type: 'read'; readonly row: string }
  | { readonly type: 'find'; readonly where: string }
  /** `plusRead`: the application adds the value that the transaction last read from the row (`computed.ts`). */
  | { readonly type: 'write'; readonly row: string; readonly value: number; readonly plusRead?: true }
  | { readonly type: 'add'; readonly row: string; readonly by: number }
  /** All rows that meet the condition get the value that `set` gives for them. */
  | { readonly type: 'update'; readonly set: string; readonly where: string }
  | { readonly type: 'insert'; readonly row: string; readonly value: number }
  | { readonly type: 'remove'; readonly where: string }

export const LEVELS = ['read uncommitted', 'read committed', 'repeatable read', 'serializable'] as const
export type Level = (typeof LEVELS)[number]

export type Answer =
  /** To `read` and `find`. */
  | { readonly type: 'rows'; readonly rows: readonly Row[] }
  /** So many rows were changed. `begin`, `commit` and `rollback` change none. */
  | { readonly type: 'done'; readonly rows: number }
  /** To SQL. `tag` is PostgreSQL's command tag, such as `UPDATE 1`. A cell is text, or null for NULL. */
  | {
      readonly type: 'result'
      readonly tag: string
      readonly columns: readonly string[]
      readonly rows: readonly (readonly (string | null)[])[]
      readonly warning?: string
    }
  /** The statement failed and did nothing. The transaction goes on. `code` is the SQLSTATE. */
  | { readonly type: 'refused'; readonly why: string; readonly code?: string }
  /** The transaction is rolled back. */
  | {
      readonly type: 'aborted'
      readonly why: Abort
      readonly by: string | null
      readonly code?: string
      readonly message?: string
    }

/**
 * `deadlock`: its statement closed a cycle of waiting transactions. `changed`: `by` changed a row after its snapshot.
 * `dangerous`: its conflicts with `by` and others could form a cycle. `error`: its statement failed, for example on a
 * constraint. `lost`: the database crashed or the connection broke. `over`: it was aborted before, and awaits `rollback`.
 */
export type Abort = 'deadlock' | 'changed' | 'dangerous' | 'error' | 'lost' | 'over'

/** The answer to SQL that returns no rows. */
export const tagged = (tag: string, warning?: string): Answer => ({
  type: 'result',
  tag,
  columns: [],
  rows: [],
  ...(warning !== undefined && { warning }),
})

/** A statement as it is typed. */
export function statementText(statement: Statement): string {
  switch (statement.type) {
    case 'sql':
      // A command from outside is shown before it is checked.
      return typeof statement.text === 'string' ? statement.text : ''
    case 'begin':
      return statement.level === undefined ? 'begin' : `begin ${statement.level}`
    case 'read':
      return `read ${statement.row}`
    case 'find':
      return `find ${whereText(statement.where)}`
    case 'write':
      return `write ${statement.row} = ${statement.plusRead === true ? 'read + ' : ''}${statement.value}`
    case 'add':
      return `add ${statement.row} ${statement.by}`
    case 'update':
      return `update value = ${statement.set}${statement.where === ALL ? '' : ` where ${statement.where}`}`
    case 'insert':
      return `insert ${statement.row} = ${statement.value}`
    case 'remove':
      return `remove ${whereText(statement.where)}`
    case 'commit':
    case 'rollback':
      return statement.type
  }
}

const whereText = (where: string): string => (where === ALL ? 'all' : where)
const readWhere = (text: string): string => (text === 'all' ? ALL : text)

/** The condition that every row meets. */
export const ALL = '1 = 1'

/** The name of a row: a word that means nothing else, or a number. */
export const isRowName = (text: string): boolean =>
  /^([a-z]\w{0,19}|0|[1-9]\d{0,11})$/i.test(text) && !/^(id|value|and|or|not|in)$/i.test(text)

const ROW = String.raw`(\w+)`
export const MAX_DIGITS = 12
const NUMBER = String.raw`(-?\d{1,${MAX_DIGITS}})`

/** The error messages below are part of the runs of lab version 1, so `read.ts` improves on them instead. */
const FORMS: readonly { like: string; form: RegExp; read(parts: readonly string[]): ShortStatement }[] = [
  {
    like: 'begin',
    form: new RegExp(`^begin(?: (${LEVELS.join('|')}))?$`),
    read: ([level]) => (level === undefined ? { type: 'begin' } : { type: 'begin', level: level as Level }),
  },
  { like: 'read x', form: new RegExp(`^read ${ROW}$`), read: ([row = '']) => ({ type: 'read', row }) },
  {
    like: 'find value % 3 = 0',
    form: /^find (.+)$/,
    read: ([where = '']) => ({ type: 'find', where: readWhere(where) }),
  },
  {
    like: 'write x = 5',
    form: new RegExp(`^write ${ROW} ?= ?(read ?[+] ?)?${NUMBER}$`),
    read: ([row = '', read, value]) => ({
      type: 'write',
      row,
      value: Number(value),
      ...(read !== undefined && { plusRead: true }),
    }),
  },
  {
    like: 'add x 10',
    form: new RegExp(`^add ${ROW} ${NUMBER}$`),
    read: ([row = '', by]) => ({ type: 'add', row, by: Number(by) }),
  },
  {
    like: 'update value = value + 10 where id = x',
    form: /^update value ?= ?(.+?)(?: where (.+))?$/,
    read: ([set = '', where = ALL]) => ({ type: 'update', set, where }),
  },
  {
    like: 'insert z = 30',
    form: new RegExp(`^insert ${ROW} ?= ?${NUMBER}$`),
    read: ([row = '', value]) => ({ type: 'insert', row, value: Number(value) }),
  },
  {
    like: 'remove value = 20',
    form: /^remove (.+)$/,
    read: ([where = '']) => ({ type: 'remove', where: readWhere(where) }),
  },
  { like: 'commit', form: /^commit$/, read: () => ({ type: 'commit' }) },
  { like: 'rollback', form: /^rollback$/, read: () => ({ type: 'rollback' }) },
]

/** Reads `write x = 5` and the like. */
export function readShortStatement(text: string): Result<ShortStatement> {
  const words = text.trim().replace(/\s+/g, ' ')
  for (const { form, read } of FORMS) {
    const found = form.exec(words)
    if (found === null) continue
    const statement = read(found.slice(1))
    const problem = shortProblem(statement)
    return problem === null ? ok(statement) : fail(problem)
  }
  const alike = FORMS.find(({ like }) => like.split(' ')[0] === words.split(' ')[0])
  const expected = alike === undefined ? `one of ${FORMS.map(({ like }) => `“${like}”`).join(', ')}` : `“${alike.like}”`
  return fail(`expected a statement like ${expected}, found “${text}”`)
}

/** Reads short statements with semicolons between them. */
export function readShortStatements(text: string): Result<readonly Statement[]> {
  const statements: Statement[] = []
  for (const one of text.split(';').filter((words) => words.trim() !== '')) {
    const read = readShortStatement(one)
    if (!read.ok) return read
    statements.push(read.value)
  }
  return statements.length === 0 ? fail('expected a statement, found nothing') : ok(statements)
}

/** Why a statement from outside is no valid short statement; null if it is one. */
export function shortProblem(statement: Statement): string | null {
  const given = statement as unknown as Readonly<Record<string, unknown>>
  const isRow = typeof given['row'] === 'string' && isRowName(given['row'])
  const isNumber = (field: string): boolean => Number.isSafeInteger(given[field])
  const isText = (field: string): boolean =>
    typeof given[field] === 'string' && given[field].length <= LONGEST_EXPRESSION
  switch (statement.type) {
    case 'begin':
      return statement.level === undefined || LEVELS.includes(statement.level)
        ? null
        : `expected one of ${LEVELS.join(', ')}, found “${statement.level}”`
    case 'read':
      return isRow ? null : 'expected the name of a row'
    case 'write':
    case 'insert':
      return isRow && isNumber('value') ? null : 'expected the name of a row and a whole number'
    case 'add':
      return isRow && isNumber('by') ? null : 'expected the name of a row and a whole number'
    case 'find':
    case 'remove':
      return isText('where') ? conditionProblem(statement.where) : 'expected a condition'
    case 'update':
      if (!isText('where') || !isText('set')) return 'expected a value and a condition'
      return valueProblem(statement.set) ?? conditionProblem(statement.where)
    case 'commit':
    case 'rollback':
      return null
    default:
      return `there is no statement called “${String(given['type'])}”`
  }
}
