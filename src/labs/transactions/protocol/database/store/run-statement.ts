import { bindStatement } from '../sql/bind-statement.ts'
import { keyValueTable } from '../sql/catalog.ts'
import { SqlError } from '../sql/errors.ts'
import { parseSql } from '../sql/parse.ts'
import type { QueryPlan } from '../sql/plans.ts'
import { type DataStatement, isData, type Modes } from '../sql/syntax.ts'
import { type Values, valueText } from '../sql/values.ts'
import { ALL, type Answer, type ShortData, tagged } from '../statements/statement.ts'
import { enforceForeignKeys } from './foreign-keys.ts'
import { isAtLeast } from './heap.ts'
import { change, insert } from './modify.ts'
import { scopeFor, select } from './select.ts'
import { shortPlan, shortQuery } from './short-plans.ts'
import type { Context } from './types.ts'

/** Runs a statement or goes on with it. Throws `Blocked` or `SqlError`. The caller begins and ends the transaction. */
export function runStatement(context: Context): Answer {
  const { statement } = context.execution
  if (statement.type === 'begin' || statement.type === 'commit' || statement.type === 'rollback')
    return { type: 'done', rows: 0 }
  if (statement.type !== 'sql') return runShort(context, statement)
  const sql = parseSql(statement.text)
  if (sql instanceof SqlError) throw sql
  if (isData(sql)) return runSql(context, sql)
  switch (sql.type) {
    case 'begin':
    case 'setTransaction':
      return setModes(context, sql.modes, sql.type === 'begin' ? beginTag(statement.text) : 'SET')
    case 'commit':
    case 'rollback':
      return tagged(sql.type.toUpperCase())
    case 'ignored':
      takeSnapshot(context)
      context.transaction.command++
      return tagged('ignored', sql.why)
    default:
      throw new SqlError('0A000', 'tables are defined before the sessions begin; load this in the SQL tab')
  }
}

const beginTag = (text: string): string => (/^start/i.test(text) ? 'START TRANSACTION' : 'BEGIN')

function setModes({ transaction, rules, execution }: Context, modes: Modes, tag: string): Answer {
  const level = rules.overrideLevel === true ? rules.level : (modes.level ?? transaction.level)
  const hasQueried = transaction.command > 0
  if (hasQueried && level !== transaction.level)
    throw new SqlError('25001', 'SET TRANSACTION ISOLATION LEVEL must be called before any query')
  if (hasQueried && transaction.readOnly && modes.readOnly === false)
    throw new SqlError('25001', 'transaction read-write mode must be set before any query')
  if (level !== transaction.level) execution.events = [{ type: 'began', by: transaction.id, level }]
  Object.assign(transaction, { level, readOnly: modes.readOnly ?? transaction.readOnly })
  return tagged(tag, (modes.level ?? level) === level ? undefined : `runs at ${level}, the level chosen for this run`)
}

function runSql(context: Context, sql: DataStatement): Answer {
  const plan = bindStatement(sql, context.store.catalog)
  const rows = run(context, plan)
  const tag = `${plan.type.toUpperCase()}${plan.type === 'insert' ? ' 0' : ''} ${rows.length}`
  if (plan.outputs.length === 0) return tagged(tag)
  const cells = rows.map((row) => row.map((value) => (value === null ? null : valueText(value))))
  return { type: 'result', tag, columns: plan.outputs.map(({ name }) => name), rows: cells }
}

function runShort(context: Context, statement: ShortData): Answer {
  const plan = shortPlan(statement, context.store.catalog)
  const rows = run(context, plan)
  if (plan.type !== 'select') return { type: 'done', rows: rows.length }
  return { type: 'rows', rows: rows.map(([id, value]) => ({ id: valueText(id ?? null), value: value as number })) }
}

/** From repeatable read on, a transaction keeps the snapshot of its first query. */
function takeSnapshot({ transaction, execution, rules }: Context): void {
  if (rules.method === 'versions' && isAtLeast(transaction, 'repeatable read'))
    execution.snapshot = transaction.snapshot ??= execution.snapshot
}

function run(context: Context, plan: QueryPlan): readonly Values[] {
  const { transaction, execution, rules } = context
  if (transaction.readOnly && (plan.type !== 'select' || plan.lock !== null)) {
    const what = plan.type === 'select' ? `select for ${plan.lock?.mode}` : plan.type
    throw new SqlError('25006', `cannot execute ${what.toUpperCase()} in a read-only transaction`)
  }
  takeSnapshot(context)
  const scope = scopeFor(context)
  if (plan.type === 'select') {
    const rows = select(context, plan, scope)
    transaction.command++
    return rows
  }
  if (execution.checks === null) {
    if (plan.type === 'insert') insert(context, plan, scope)
    else change(context, plan, scope)
  }
  const commands = 1 + enforceForeignKeys(context)
  if (rules.trigger === true) checkSum(context, commands)
  transaction.command += commands
  return execution.returned
}

/** The trigger reads all rows at the transaction's level, with the writes of the statement's `commands`. */
function checkSum(context: Context, commands: number): void {
  const { store, transaction } = context
  if (keyValueTable(store.catalog) === null) return
  transaction.command += commands
  try {
    const rows = select(context, shortQuery(ALL, store.catalog, -1), scopeFor(context))
    const sum = rows.reduce((all, [, value]) => all + Number(value), 0)
    if (sum < 0) throw new SqlError('P0001', `all rows together would be ${sum}, and a trigger forbids less than 0`)
  } finally {
    transaction.command -= commands
  }
}
