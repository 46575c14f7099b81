import { pickKey, type Random, type Workload } from '../../../../kit/index.ts'
import type { TransactionsConfig } from '../config.ts'
import { readRows } from './statements/rows.ts'
import type { DatabaseOperation } from './state.ts'
import type { Statement } from './statements/statement.ts'

/** A transaction that reads some rows, and then may write one of them: what most applications do. */
export function workload(
  random: Random,
  n: number,
  settings: Workload,
  config: Pick<TransactionsConfig, 'rows'>,
): DatabaseOperation {
  const rows = readRows(config.rows).map(({ id }) => id)
  const pick = (): string => rows[pickKey(random, settings) % rows.length] ?? 'x'
  const one = pick()
  const other = pick()
  const reads: Statement[] = [...new Set([one, other])].map((row) => ({ type: 'read', row }))
  const writes: Statement[] = random.chance(settings.readShare) ? [] : [{ type: 'write', row: one, value: n + 1 }]
  return { type: 'run', statements: [{ type: 'begin' }, ...reads, ...writes, { type: 'commit' }] }
}
