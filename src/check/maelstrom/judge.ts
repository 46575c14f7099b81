import type { IsolationLevel } from '../transactions/graph.ts'
import { firstFailure, malformedAnswer, type WorkloadName } from './answers.ts'
import { type Call, callsUpTo, type Wrong } from './history.ts'
import { checkKafka } from './kafka.ts'
import { checkLinKv, checkTransactions } from './stores.ts'
import { checkCounter, checkEcho, checkSet, checkUniqueIds, SETS } from './values.ts'

/** What a history must satisfy. */
export interface Demands {
  readonly workload: WorkloadName
  readonly levels: readonly IsolationLevel[]
  /** The test kills or pauses nodes, so an echo may get no answer. */
  readonly stopsNodes?: boolean
}

type Check = (calls: readonly Call[], demands: Demands) => Wrong | null

const CHECKS: Readonly<Record<WorkloadName, Check>> = {
  echo: (calls, { stopsNodes }) =>
    checkEcho(stopsNodes === true ? calls.filter(({ isAnswered }) => isAnswered) : calls),
  'unique-ids': checkUniqueIds,
  broadcast: (calls) => checkSet(calls, SETS.broadcast),
  'g-set': (calls) => checkSet(calls, SETS['g-set']),
  'g-counter': checkCounter,
  'pn-counter': checkCounter,
  'lin-kv': checkLinKv,
  kafka: checkKafka,
  'txn-rw-register': (calls, { levels }) => checkTransactions(calls, false, levels),
  'txn-list-append': (calls, { levels }) => checkTransactions(calls, true, levels),
}

/** Judges a history or any prefix of one. Open calls may still have any outcome. */
export const judge = (calls: readonly Call[], demands: Demands): Wrong | null =>
  malformedAnswer(calls, demands.workload) ??
  CHECKS[demands.workload](calls, demands) ??
  firstFailure(calls.filter(({ final }) => final))

/** Finds the first answer after which the history is wrong, by bisection. `index` is its position in the history. */
export function firstWrongAnswer(calls: readonly Call[], demands: Demands): (Wrong & { index: number }) | null {
  let wrong = judge(calls, demands)
  if (wrong === null) return null
  const ends = calls.flatMap(({ end }) => (end === Infinity ? [] : [end])).toSorted((a, b) => a - b)
  let good = -1
  let bad = ends.length - 1
  while (bad - good > 1) {
    // Most programs go wrong early, and short histories are quick to judge.
    const probe = Math.min((good + bad) >> 1, 2 * good + 64)
    const found = judge(callsUpTo(calls, ends[probe] as number), demands)
    if (found === null) good = probe
    else [bad, wrong] = [probe, found]
  }
  return { ...wrong, index: ends[bad] ?? 0 }
}
