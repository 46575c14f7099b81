import type { OperationRecord } from './history.ts'
import type { HistoryReader } from './reader.ts'
import { valuesRead } from './store-models.ts'

/** How a write or a read has ended, as a test is told. */
export function endOfRequest(kind: 'write' | 'read', history: HistoryReader, { outcome, what }: OperationRecord) {
  const answer = history.answer(outcome, what)
  const values = kind === 'read' && answer.type === 'returned' ? valuesRead(answer.output).map(String) : []
  const status = answer.type === 'returned' ? 'ok' : answer.type === 'never' ? 'failed' : 'unknown'
  return { status, value: values.length === 1 ? (values[0] as string) : null, values } as const
}
