import { toMs } from '../../base/units.ts'
import type { Observation } from './model.ts'
import { contrastOf, sentenceOf, type TwinVerdict } from './verdict.ts'

/** One part of an outcome: an answer, the rules, or one of the lab's figures. The words may change between releases. */
interface ReportedResult {
  text: string
  state?: string
  value?: number
  unit?: string
}

/** What `whatIf` returns. */
export interface WhatIfReport {
  sentence: string
  /** The outcomes of the run and of its twin, by id. */
  played: Record<string, ReportedResult>
  twin: Record<string, ReportedResult>
  /** The ids of the results that differ. */
  differences: string[]
  /** The instant at which the page shows the two. */
  atMs: number
  /** Actions that hit another role in the twin, or cannot be done there. */
  caveats: readonly string[]
}

const byId = (outcome: readonly Observation[]): WhatIfReport['played'] =>
  Object.fromEntries(
    outcome.map(({ id, says, state, amount }) => [
      id,
      { text: says, ...(state !== undefined && { state }), ...(amount && { value: amount.value, unit: amount.unit }) },
    ]),
  )

export function reportOf(name: string, verdict: TwinVerdict): WhatIfReport {
  const [played, twin] = verdict.outcomes
  const differs = (one: Observation) =>
    contrastOf(
      one,
      twin.find(({ id }) => id === one.id),
    )
  return {
    sentence: sentenceOf(name, verdict, null),
    played: byId(played),
    twin: byId(twin),
    differences: played.filter(differs).map(({ id }) => id),
    atMs: toMs(verdict.at),
    caveats: verdict.caveats,
  }
}
