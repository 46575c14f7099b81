import type { Micros } from '../../base/units.ts'
import type { Variation } from '../../contract/what-if/model.ts'
import type { Luck, TwinVerdict } from '../../contract/what-if/verdict.ts'
import type { Pair } from '../../files/comparison/comparison.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { CompareJob } from '../compare/compare-job.ts'

/** Tries one variation, or else all candidates, on a run as far as `at`. */
export interface TrialJob {
  run: Run<LabTypes>
  at: Micros
  variation?: Variation | undefined
}

/** Two given runs are judged, and then played under other seeds. */
export type WhatIfJob = TrialJob | CompareJob

/** A run and its twin, both played to `until`. */
export interface Trial {
  names: Pair<string>
  /** The same for trials that change the same settings, or leave out a fault. */
  group: string
  runs: Pair<Run<LabTypes>>
  until: Micros
  verdict: TwinVerdict
}

export type WhatIfNews =
  | { type: 'tried'; trial: Trial }
  | { type: 'judged'; verdict: TwinVerdict }
  | { type: 'luck'; luck: Luck }
  | { type: 'done' }
