import type { OperationId, ProcessId } from '../../kernel/types.ts'
import { asked, type Asked, typeNamed } from '../formats/input.ts'
import type { OperationRecord } from '../history.ts'
import { canonical } from '../plain.ts'
import { type HistoryReader, readRecord } from '../reader.ts'
import { flag, valuesRead } from '../store-models.ts'

/** An operation on one key of a store. */
export interface Access {
  id: OperationId
  client: ProcessId
  key: string
  /** `none` changed nothing and read nothing, like a compare-and-swap that failed. */
  does: 'read' | 'write' | 'append' | 'none'
  /** The values read or written. Empty for no value. */
  values: readonly string[]
  /** The event that began it. Events order what happens at one instant. */
  call: number
  /** The event that told the client the outcome, or Infinity. */
  end: number
  /** The event by which it had certainly taken effect. That is `end`, unless the lab knows more than the client. */
  settled: number
  /** The cluster that answered, if an operator can replace one. */
  cluster: number | undefined
}

/** Null if the operation is not one of a key-value store, or certainly did not happen. */
export function accessOf(reader: HistoryReader, record: OperationRecord): Access | null {
  const operation = readRecord(reader, record)
  const type = (operation?.input as { type?: unknown } | null | undefined)?.type
  if (operation === null || typeof type !== 'string' || typeNamed(type) === undefined) return null
  const what = asked(operation.input)
  if (what.type === 'acquire' || what.type === 'release') return null
  const values = valuesRead(what.type === 'read' ? operation.output : 'value' in what ? what.value : null)
  const end = (operation.return === null ? null : record.returnSeq) ?? Infinity
  return {
    id: record.id,
    client: record.client,
    key: textOf(what.key),
    does: effectOf(what, operation.output),
    values: values.map(textOf),
    call: record.callSeq,
    end,
    settled: end,
    cluster: end === Infinity ? undefined : reader.cluster?.(record.outcome),
  }
}

function effectOf({ type }: Asked, output: unknown): Access['does'] {
  if (type === 'read' || type === 'append') return type
  return type === 'cas' && flag(output) === false ? 'none' : 'write'
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : canonical(value))
