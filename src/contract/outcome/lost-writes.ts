import { type Evidence, lossesIn } from '../../check/answers/evidence.ts'
import { accessOf } from '../../check/ledger/store-access.ts'
import type { OperationRecord } from '../../check/history.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { LostWrite } from './result.ts'

/** All lost writes, oldest first, also those that the settings or the operator allowed. Only some labs need the `view`. */
export function lostWritesOf(lab: AnyLab, evidence: Evidence, view: () => unknown): LostWrite[] {
  const ofRequests = lossesIn(lab, evidence).map(({ operation, at, promised }): LostWrite => {
    const record = evidence.operations.find(({ id }) => id === operation)
    return { name: record && writeName(lab, record), at, promised, subject: { type: 'operation', id: operation } }
  })
  return [...ofRequests, ...(lab.lostActions?.(view()) ?? [])].toSorted((a, b) => a.at - b.at)
}

function writeName(lab: AnyLab, record: OperationRecord): string {
  const access = lab.history && accessOf(lab.history, record)
  const isPlain = access?.does === 'write' && access.values.length === 1
  if (isPlain) return `${access.key} = ${access.values[0]}`
  return lab.requestWords?.(record.what, record.outcome)?.request ?? `“${lab.operationText(record.what)}”`
}

/** Each monitor remembers at least this many lost writes. It may forget older ones. */
const SURELY_KEPT = 8

export function lostWritesText(count: number): string {
  if (count < 2) return `${count || 'no'} acknowledged write is lost`
  return `${count < SURELY_KEPT ? count : `at least ${count}`} acknowledged writes are lost`
}
