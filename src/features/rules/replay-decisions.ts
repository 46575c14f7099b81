import type { Micros } from '../../base/units.ts'
import type { Run } from '../../kernel/run.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import { labAt } from '../definition/versions.ts'
import { DecisionRecorder } from './decision-recorder.ts'
import type { Decision } from './decision.ts'
import type { Rulebook } from './rulebook.ts'

/** Executes a run again with tracing, up to `end`, and reports each decision. Returns the fingerprint. */
export function replayDecisions(
  lab: AnyLab,
  book: Rulebook<LabTypes>,
  run: Run<LabTypes>,
  end: { at: Micros; steps?: number | undefined },
  report: (decision: Decision) => void,
): string {
  const recorder = new DecisionRecorder(lab, book)
  const sim = new Simulation<LabTypes>(labAt(lab, run.labVersion), run, undefined, recorder)
  do for (const decision of recorder.take(sim)) report(decision)
  while (sim.steps !== end.steps && sim.step(end.at))
  return sim.fingerprint()
}
