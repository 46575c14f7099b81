import type { Micros } from '../../base/units.ts'
import { type Answering, compareAnswers } from './compared-answers.ts'
import type { Pair } from './comparison.ts'
import { sceneOf, type SharedPlan } from '../saved-runs/shared-run.ts'
import type { Sided, Together } from './sides.ts'

/** One side of a finished comparison. */
export interface EndedSide extends Answering {
  expectations: readonly { ok: boolean | null }[]
}

/** Whether all expectations, of each side and of both together, hold at the end. */
export function isSidesGoalMet(together: readonly Together[], sides: Pair<EndedSide>, until: Micros): boolean {
  const same = compareAnswers(sides, until).every(({ verdict }) => verdict === 'same')
  // An expectation that has not failed by the end counts as met.
  const held = sides.every(({ expectations }) => expectations.every(({ ok }) => ok !== false))
  return held && together.every((wanted) => wanted.same === same)
}

/** A ready-made comparison as the plan of a shared run, which has the expectations of its first side. */
export function planOfSides(id: string, { title, about, until, challenge, together, sides }: Sided): SharedPlan {
  const { script, expectations } = sides[0].scenario
  return { id, title, about, until, script, expectations, challenge, together, scene: sceneOf(sides[0].scenario) }
}
