import { toMs } from '../../base/units.ts'
import type { RunOutcome } from '../outcome/result.ts'
import { sentenceOf } from './sentences.ts'
import { contrastsOf, type TwinVerdict } from './verdict.ts'

/** One part of an outcome: an answer, the properties, or one of the lab's results. The words may change between releases. */
interface ComparedResult {
  text: string
  state?: string
  value?: number
  unit?: string
}

/** What `whatIf` returns. */
export interface WhatIfReport {
  sentence: string
  /** The outcomes of the run and of its twin, by id. */
  played: Record<string, ComparedResult>
  twin: Record<string, ComparedResult>
  /** The ids of the results that differ. */
  differences: string[]
  /** The instant at which the page shows the two. */
  atMs: number
  /** Actions that hit another role in the twin or cannot be done there, and what limits the comparison. */
  caveats: readonly string[]
}

const byId = (outcome: RunOutcome): WhatIfReport['played'] =>
  Object.fromEntries(
    outcome.map(({ id, says, state, amount }) => [
      id,
      { text: says, ...(state !== undefined && { state }), ...(amount && { value: amount.value, unit: amount.unit }) },
    ]),
  )

export function reportOf(name: string, verdict: TwinVerdict): WhatIfReport {
  const { outcomes, caveats, remark } = verdict
  return {
    sentence: sentenceOf(name, verdict, null),
    played: byId(outcomes[0]),
    twin: byId(outcomes[1]),
    differences: contrastsOf(outcomes).map(({ sides }) => sides[0].id),
    atMs: toMs(verdict.at),
    caveats: remark === null ? caveats : [...caveats, remark],
  }
}
