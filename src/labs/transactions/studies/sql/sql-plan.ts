import type { StudyProgress } from '../../../../kit/index.ts'
import { MAX_SQL, type TransactionsConfig } from '../../protocol/config.ts'
import { bindStatement } from '../../protocol/database/sql/bind-statement.ts'
import { caught, SqlError } from '../../protocol/database/sql/errors.ts'
import type { Catalog } from '../../protocol/database/sql/plans.ts'
import { isData } from '../../protocol/database/sql/syntax.ts'
import { planText } from '../../protocol/database/statements/plan.ts'
import { MAX_ROWS_TEXT, parseRows } from '../../protocol/database/statements/rows.ts'
import { readScript, type ScriptStatement } from './read.ts'
import { standInProblems } from './stand-ins.ts'
import { tablesOf } from './tables.ts'
import { defaultLevel, nestedBegins, overlaps, withImplicitBegins } from './transactions.ts'

export interface SqlRequest {
  /** By session; a text with marks such as `-- T1` names its sessions itself. */
  readonly texts: Readonly<Record<string, string>>
  /** The table at the beginning; empty, as the text has it. */
  readonly rows: string
  /** The script is for a run whose rules leave out foreign keys and GENERATED ALWAYS. */
  readonly ignoresConstraints?: boolean | undefined
}

/** A problem keeps the script from running. A note says what was left out or assumed. */
export interface Finding {
  readonly kind: 'problem' | 'note'
  /** Null if it concerns no single line. */
  readonly at: { readonly box: string; readonly line: number } | null
  readonly text: string
}

/** The settings of a run with these statements, which are usable only if there are no problems. */
export interface SqlPlan {
  readonly config: Pick<TransactionsConfig, 'plan' | 'rows'> & Partial<TransactionsConfig>
  /** The first problems, as sentences. */
  readonly problems: readonly string[]
  readonly findings: readonly Finding[]
  /** The line of each statement of the plan. */
  readonly lines: readonly number[]
}

type Located = ScriptStatement & { readonly box: string }

const LONGEST_BOX = 20_000
const SHOWN_PROBLEMS = 8

/** Reads the SQL that users paste into the page. */
// oxlint-disable-next-line require-yield
export function* sqlPlan(request: SqlRequest): Generator<StudyProgress, SqlPlan> {
  return planSql(request, LONGEST_BOX)
}

export function planSql({ texts, rows, ignoresConstraints = false }: SqlRequest, longest: number): SqlPlan {
  const findings: Finding[] = []
  const add = (kind: Finding['kind'], text: string, at?: Located): void =>
    void findings.push({ kind, text, at: at === undefined ? null : { box: at.box, line: at.line } })
  const { setup, steps: written } = readBoxes(texts, longest, findings)
  const steps = withImplicitBegins(written, (at) =>
    add('note', 'no transaction is begun, so one begins here, as in Oracle', at),
  )
  for (const at of ignoresConstraints ? setup.filter(needsEnforcing) : [])
    add(
      'problem',
      'this run follows an earlier version of the lab, without foreign keys and GENERATED ALWAYS; open the lab afresh',
      at,
    )
  for (const { at, text } of standInProblems([...setup, ...steps])) add('problem', text, at)
  const rowsProblem = problemOfRows(rows.trim())
  if (rowsProblem !== null) add('problem', `Rows: ${rowsProblem}`)
  const tables = findings.some(isProblem) ? null : tablesOf(setup, steps, rows.trim())
  if (tables !== null && 'problem' in tables) add('problem', tables.problem, tables.at)
  const {
    schema = '',
    assumed = [],
    ...made
  } = tables !== null && 'schema' in tables ? tables : { rows: '', catalog: null }
  for (const step of steps) for (const text of problemsOf(step, made.catalog)) add('problem', text, step)
  if (assumed.length > 0) add('note', `The script creates no table, so this is assumed: ${assumed.join('; ')}`)
  for (const at of rows.trim() === '' ? [] : setup)
    if (at.sql.type === 'insert') add('note', 'left out: the initial rows replace it', at)
  for (const at of nestedBegins(steps))
    add('note', `${at.session} is already in a transaction. If this is another session, name it: -- T2`, at)
  if (!overlaps(steps))
    add(
      'note',
      'No two transactions overlap, so nothing can go wrong. Statements run in the written order: alternate between the sessions, and name each as in “BEGIN; -- T2”',
    )
  const plan = planText(steps.map(({ session, text }) => ({ session, statement: { type: 'sql', text } })))
  if (steps.length === 0 && !findings.some(isProblem))
    add('problem', 'Type or paste a statement for a session to run, such as BEGIN or SELECT')
  if (Math.max(plan.length, schema.length) > MAX_SQL)
    add('problem', `The sessions and the setup may each have ${MAX_SQL} characters of SQL; run one test at a time`)
  const level = defaultLevel(steps)
  const config = {
    plan,
    rows: made.rows,
    schema,
    sessions: steps.some(({ session }) => session === 'T4') ? 4 : 3,
    trigger: false,
    overrideLevel: false,
    ...(level !== undefined && { level }),
    ...(steps.some(({ sql }) => 'isSnapshot' in sql && sql.isSnapshot) && { method: 'versions' as const }),
  }
  const sorted = findings.toSorted((a, b) => (a.at?.box === b.at?.box ? (a.at?.line ?? 0) - (b.at?.line ?? 0) : 0))
  return { config, problems: firstProblems(sorted), findings: sorted, lines: steps.map(({ line }) => line) }
}

const needsEnforcing = ({ sql }: ScriptStatement): boolean =>
  ('constraints' in sql && sql.constraints.some(({ type }) => type === 'foreign key')) ||
  (sql.type === 'createTable' && sql.columns.some(({ isGenerated }) => isGenerated === true))

const isProblem = ({ kind }: Finding): boolean => kind === 'problem'

function firstProblems(findings: readonly Finding[]): string[] {
  const problems = findings
    .filter(isProblem)
    .map(({ at, text }) => (at === null ? text : `${at.box}, line ${at.line}: ${text}`))
  const more = problems.splice(SHOWN_PROBLEMS).length
  return more === 0 ? problems : [...problems, `and ${more} more`]
}

function problemOfRows(rows: string): string | null {
  const read = parseRows(rows)
  if (!read.ok) return read.error
  return rows.length > MAX_ROWS_TEXT ? `expected at most ${MAX_ROWS_TEXT} characters, found ${rows.length}` : null
}

/** Wrong names and types are reported before the run. Other errors, such as a division by zero, are part of it. */
function problemsOf({ sql }: ScriptStatement, catalog: Catalog | null): string[] {
  const plan = catalog !== null && isData(sql) ? caught(() => bindStatement(sql, catalog)) : null
  return plan instanceof SqlError && /^(?:42|0A)/.test(plan.code) ? [`${plan.message} (${plan.code})`] : []
}

function readBoxes(texts: SqlRequest['texts'], longest: number, findings: Finding[]) {
  const setup: Located[] = []
  const steps: (Located & { turn: number })[] = []
  const refuse = (text: string): void => void findings.push({ kind: 'problem', at: null, text })
  for (const [box, text] of Object.entries(texts)) {
    if (text.length > longest) {
      refuse(`${box}: a box takes ${longest} characters, found ${text.length}; paste one test at a time`)
      continue
    }
    const script = readScript(text, box)
    const twice = script.steps.find(({ session }) => steps.some((one) => one.session === session))
    if (twice !== undefined)
      refuse(`${box}: a box above already has statements for ${twice.session}; empty one of the two`)
    for (const kind of ['problem', 'note'] as const)
      for (const { line, text: remark } of script[`${kind}s`]) findings.push({ kind, at: { box, line }, text: remark })
    setup.push(...script.setup.map((one) => ({ ...one, box })))
    steps.push(...script.steps.map((one, turn) => ({ ...one, box, turn })))
  }
  // The boxes take turns: one transaction after the other would show no anomaly.
  return { setup, steps: steps.toSorted((a, b) => a.turn - b.turn) as Located[] }
}
