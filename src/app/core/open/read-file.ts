import { fail, ok, type Result } from '../../../base/result.ts'
import { readHistoryFile } from '../../../check/formats/history-file.ts'
import { readFirstValues } from '../../../check/transactions/first-values.ts'
import { judgeTransactions, type TransactionVerdict } from '../../../check/transactions/judge.ts'
import type { ForeignHistory } from '../../../check/formats/foreign-history.ts'

/** A file's contents: operations, or the verdict on its transactions, with the text to judge them again. */
export type FromFile = { history: ForeignHistory } | { verdict: TransactionVerdict; text: string }

/** Reads a file with a history, and judges its transactions. `initial` has their first values as typed. */
export function readFile(text: string, name: string, initial = ''): Result<FromFile> {
  const read = readHistoryFile(text, name)
  if (!read.ok) return read
  if (!('transactions' in read.value)) return ok({ history: read.value })
  const { transactions } = read.value
  const first = initial === '' ? null : readFirstValues(initial, transactions)
  if (first?.ok === false) return fail(`First value: ${first.error}`)
  return ok({ verdict: judgeTransactions(transactions, first?.value), text })
}
