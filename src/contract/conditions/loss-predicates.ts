import { must } from '../../base/assert.ts'
import type { OperationRecord } from '../../check/history.ts'
import { accessOf } from '../../check/ledger/store-access.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { Predicate, Seen } from '../definition/parts/predicate.ts'
import { monitorsOf } from '../definition/monitors-of.ts'
import { lostWritesText } from '../outcome/lost-writes.ts'

export const NO_LOSS = lostWritesText(0)
const ONE_LOSS = lostWritesText(1)
const LOSSES = 'NUMBER acknowledged writes are lost'

/** The number of lost writes that a sentence states, or undefined for other sentences. */
export function statedLosses(pattern: string, [count]: readonly string[]): number | undefined {
  if (pattern === LOSSES) return Number(count)
  return pattern === NO_LOSS ? 0 : pattern === ONE_LOSS ? 1 : undefined
}

/** The sentences about the result `lost writes`. */
export const lossPredicates = (lab: AnyLab): Predicate<LabTypes>[] =>
  Object.entries({
    [NO_LOSS]:
      'None is lost, not even one that the settings or the operator gave up. As an expectation it means always.',
    [ONE_LOSS]: 'Exactly one is lost.',
    [LOSSES]: 'Exactly this many are lost.',
  }).map(([pattern, says]) => ({
    pattern,
    says,
    isAboutLoss: true,
    holds: (_world, args, seen) =>
      must(seen.lostWrites?.(), 'a run that counts lost writes') === statedLosses(pattern, args),
    vacuous: (world, _args, seen) => whyNoLossShows(lab, world, seen),
  }))

function whyNoLossShows(lab: AnyLab, world: World<LabTypes>, seen: Seen): string | null {
  if (lab.lostActions !== undefined || seen.lostWrites?.()) return null
  const records = seen.history?.records ?? []
  // If the lab names its accepted writes, its event lines report their loss.
  if (records.some((one) => one.return !== null && lab.outcomeText(one.outcome).write !== undefined)) return null
  if (!monitorsOf(lab, world.config).some((monitor) => monitor.wrongAnswers !== undefined))
    return 'nothing in this run looks for lost writes'
  return records.some((record) => isAcknowledgedWrite(lab, record)) ? null : 'no write was acknowledged'
}

const isAcknowledgedWrite = (lab: AnyLab, record: OperationRecord): boolean =>
  record.return !== null &&
  lab.outcomeText(record.outcome).verdict === 'ok' &&
  (lab.history && accessOf(lab.history, record))?.does !== 'read'
