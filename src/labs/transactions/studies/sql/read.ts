import { caught, SqlError } from '../../protocol/database/sql/errors.ts'
import { parseTokens } from '../../protocol/database/sql/parse.ts'
import { isData, isDefinition, type Remark, type Sql } from '../../protocol/database/sql/syntax.ts'
import { piecesOf } from './pieces.ts'
import { SESSIONS } from './session-names.ts'
import { extractSql } from './transcript.ts'

export interface ScriptStatement {
  readonly session: string
  readonly text: string
  readonly sql: Sql
  readonly line: number
}

export interface Script {
  /** Creates and fills the tables. */
  readonly setup: ScriptStatement[]
  /** What the sessions run, in the written order. */
  readonly steps: ScriptStatement[]
  /** These keep the script from running. */
  readonly problems: Remark[]
  /** These say what was left out or assumed. */
  readonly notes: Remark[]
}

const MAX_STATEMENTS = 1000

/** Reads a script of one or several sessions. A statement that names none belongs to `own`. */
export function readScript(text: string, own = 'T1'): Script {
  const extracted = extractSql(text)
  const { pieces, notes } = piecesOf(extracted)
  const script: Script = { setup: [], steps: [], problems: [], notes: [...extracted.notes, ...notes] }
  const surplus = pieces[MAX_STATEMENTS]
  if (surplus !== undefined)
    return { ...script, problems: [{ line: surplus.line, text: `a script may have ${MAX_STATEMENTS} statements` }] }
  const isMarked = pieces.some(({ session }) => session !== null)
  const hasSetup = isMarked || pieces.some(({ tokens }) => tokens[0]?.text === 'create')
  const unmarked: number[] = []
  const dropped = new Set<string>()
  for (const { tokens, session, ...piece } of pieces) {
    const parsed = caught(() => parseTokens(tokens))
    if (parsed instanceof SqlError) script.problems.push({ line: parsed.line ?? piece.line, text: parsed.message })
    else if (!SESSIONS.includes(session ?? own))
      script.problems.push({ line: piece.line, text: `there is no session ${session}; use T1 to T4` })
    else {
      script.notes.push(...parsed.remarks)
      const statement = { ...piece, sql: parsed.sql, session: session ?? own }
      const problem = changedMeaning(statement, script.steps, dropped)
      if (problem !== null) script.problems.push({ line: piece.line, text: problem })
      if (parsed.sql.type === 'createTable') dropped.delete(parsed.sql.name)
      if (parsed.sql.type === 'dropTables' && script.steps.some(({ sql }) => isData(sql)))
        for (const name of parsed.sql.names) dropped.add(name)
      place(script, statement, hasSetup && session === null)
      if (isMarked && session === null && script.steps.at(-1) === statement) unmarked.push(piece.line)
    }
  }
  script.notes.push(...unmarked.map((line) => ({ line, text: `names no session, so it runs in ${own}` })))
  return script
}

/** Statements that the lab does not run, although they would change the answers of others. */
const NOT_IGNORABLE: readonly (readonly [RegExp, string])[] = [
  [
    /^\\set\s+AUTOCOMMIT\s+'?(?:off|0|false|no)/,
    '\\set AUTOCOMMIT is not supported; write SET autocommit = 0, or BEGIN',
  ],
  [/^\\set\s+ON_ERROR_ROLLBACK\s+'?(?:on|interactive|1|true|yes)/, 'ON_ERROR_ROLLBACK needs savepoints; leave it out'],
  [/^\\(?:i|ir|include\w*|copy)\s/, 'psql cannot read or write files here; paste the statements'],
  [
    /^alter\s+database\b.*\bdefault_transaction_/is,
    'ALTER DATABASE cannot set the modes of transactions; name them in each BEGIN',
  ],
]

/** Why leaving a statement out, or moving it into the setup, would change an answer; null if it would not. */
function changedMeaning(
  { sql, text }: ScriptStatement,
  earlier: readonly ScriptStatement[],
  dropped: ReadonlySet<string>,
): string | null {
  if (sql.type === 'ignored') return NOT_IGNORABLE.find(([form]) => form.test(text))?.[1] ?? null
  if (isData(sql) && sql.table !== null && dropped.has(sql.table.name))
    return `DROP TABLE between statements is not supported; leave out the one of ${sql.table.name}`
  if (sql.type !== 'addConstraints' || sql.constraints.every(({ type }) => type === 'index')) return null
  const tables = [sql.name, ...sql.constraints.flatMap((one) => (one.type === 'foreign key' ? [one.parent] : []))]
  const isLate = earlier.some(({ sql: one }) => isData(one) && one.type !== 'select' && tables.includes(one.table.name))
  return isLate
    ? 'a constraint cannot be added after a session has changed its table; move it up, or run the two parts one at a time'
    : null
}

/** Definitions belong to the setup, and so do the inserts without a session that come before any step. */
function place({ setup, steps, notes }: Script, statement: ScriptStatement, mayBeSetup: boolean): void {
  const { sql, line } = statement
  const hasBegun = steps.some(({ sql: { type } }) => !type.startsWith('set'))
  const leaveOut = (why: string): void => void notes.push({ line, text: `left out: ${why}` })
  // The first query of a transaction takes its snapshot, even if it reads no table.
  const before = steps.findLast((one) => one.session === statement.session && one.sql.type !== 'setTransaction')
  if (sql.type === 'ignored' && sql.isQuery && before?.sql.type === 'begin') steps.push(statement)
  else if (sql.type === 'ignored') leaveOut(sql.why)
  else if (sql.type === 'dropTables' && hasBegun) leaveOut('tables stay until the end')
  else if (isDefinition(sql)) {
    setup.push(statement)
    if (hasBegun) notes.push({ line, text: 'runs before the sessions begin' })
  } else if (hasBegun || !mayBeSetup) steps.push(statement)
  else if (sql.type === 'insert') setup.push(statement)
  else if (sql.type === 'commit') leaveOut('the setup commits by itself')
  else steps.push(statement)
}
