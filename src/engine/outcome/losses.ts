import type { LostWrite } from '../../check/ledger/saved-writes.ts'
import type { Subject } from '../../features/cause/subject.ts'
import { lostWritesText } from '../../features/outcome/lost-writes.ts'
import type { RunResult } from '../../features/outcome/result.ts'
import type { Timeline } from '../timeline/timeline.ts'

const COMMON = { id: 'lost writes', topic: 'the lost writes', kind: 'loss' } as const

/** The result `lost writes`: some were found, none was, or they were not checked. */
export function lostWrites(timeline: Timeline): RunResult {
  const { ledger } = timeline
  const lost = ledger.lostWrites()
  const [first] = lost
  const amount = { title: 'Lost writes', value: lost.length, unit: 'writes', margin: 1 }
  if (first === undefined && ledger.knowsAllLosses)
    return { ...COMMON, state: 'none', amount, weight: 0, says: lostWritesText(0), subject: null }
  if (first === undefined) {
    const why = ledger.looksForLosses ? 'yet: it is still open whether one survives' : 'in this topic'
    return {
      ...COMMON,
      state: 'not checked',
      grade: 'not checked',
      weight: 0,
      says: `lost writes are not checked ${why}`,
      subject: null,
    }
  }
  const names = lost.length > 2 ? [] : lost.flatMap((one) => nameOfLost(timeline, one) ?? [])
  return {
    ...COMMON,
    state: 'lost',
    amount,
    grade: lost.some(({ promised }) => promised) ? 'broken' : 'allowed',
    weight: 105,
    says: lostWritesText(lost.length) + (names.length === lost.length ? ` (${names.join(' and ')})` : ''),
    generally: 'an acknowledged write is lost',
    at: lost.at(-1)?.at,
    lasts: true,
    subject: subjectOfLoss(first),
  }
}

export const subjectOfLoss = ({ operation, seq }: LostWrite): Subject =>
  operation === null ? { type: 'event', seq } : { type: 'operation', id: operation }

/** A write that has come back is not lost, but clients could miss it meanwhile, so the bad news stays. */
export function returnedWrites({ ledger }: Timeline): RunResult | undefined {
  const returned = ledger.returnedWrites()
  const [first] = returned
  if (first === undefined) return undefined
  const times =
    returned.length === 1 ? 'an acknowledged write was' : `${returned.length} times, an acknowledged write was`
  return {
    id: 'returned writes',
    topic: 'whether writes were lost for a while',
    kind: 'loss',
    state: 'returned',
    grade: returned.some(({ promised }) => promised) ? 'broken' : 'allowed',
    isPast: true,
    weight: 75,
    says: `${times} lost and came back`,
    generally: 'an acknowledged write was lost and came back',
    otherwise: 'no write was lost and came back',
    at: first.at,
    subject: { type: 'event', seq: first.seq },
  }
}

/** `x = 5`. Undefined if a monitor has reported the loss, and a long run no longer keeps the request. */
export function nameOfLost({ lab, chronicle }: Timeline, { write, operation }: LostWrite): string | undefined {
  if (write?.name !== undefined) return write.name
  if (write !== undefined && !write.isAdded)
    return write.value === null ? `the deletion of ${write.key}` : `${write.key} = ${write.value}`
  const record = operation === null ? null : chronicle.history.find(operation)
  if (record === null) return undefined
  return lab.requestWords?.(record.what, record.outcome)?.request ?? `“${lab.operationText(record.what)}”`
}
