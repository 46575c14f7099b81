import type { Micros } from '../../base/units.ts'
import { denialOfLoss, speaksOfViolation } from '../../features/conditions/condition.ts'
import { type Known, readCondition } from '../../features/conditions/condition-names.ts'
import { clausesOf, readExpectation } from '../../features/conditions/expectation.ts'
import { isAboutHistory } from '../../features/conditions/history-predicates.ts'
import { NO_LOSS } from '../../features/conditions/loss-predicates.ts'
import { firstProblem } from '../shape/first-problem.ts'
import type { Path } from '../shape/path.ts'
import { done, type Read, refuse, type Refused } from './scenario-read.ts'
import type { ScenarioFile } from './scenario-schema.ts'
import type { Claim, Expectation } from '../../features/script/script.ts'
import type { Said, Step } from './steps.ts'

/** Refuses a condition that the run cannot judge. A missing one passes. */
export function conditionProblem(condition: string | null | undefined, known: Known, path: Path): Refused | null {
  const read = typeof condition === 'string' ? readCondition(condition, known) : null
  return read?.ok === false ? refuse(path, read.error) : null
}

export const conditionsProblem = (said: readonly Said[], known: Known): Refused | null =>
  firstProblem(
    said,
    ({ part, path, fields }) =>
      conditionProblem(part.when, known, [...path, fields?.when ?? 'when']) ??
      conditionProblem(part.unless, known, [...path, 'unless']),
  )

export const questionsProblem = (steps: readonly Step[], known: Known): Refused | null =>
  firstProblem(steps, ({ questions }, i) =>
    firstProblem(questions, ({ choices }, k) =>
      firstProblem(choices, ({ when }) => conditionProblem(when, known, ['steps', i, 'questions', k])),
    ),
  )

export function readExpectations(
  file: ScenarioFile,
  known: Known,
  until: Micros,
): Read<{ expectations: readonly Expectation[]; expectsViolation: boolean; windowEnds: WindowEnds }> {
  const expectations: Expectation[] = []
  const windowEnds: (Micros | null)[][] = []
  let expectsViolation = false
  const goals = file.challenge === undefined ? [] : [{ said: file.challenge.goal, path: ['challenge', 'goal'] }]
  const said = (file.expect ?? []).map((said, i) => ({ said, path: ['expect', i] }))
  for (const { said: text, path } of [...goals, ...said]) {
    const read = readExpectation(text, until)
    if (!read.ok) return refuse(path, read.error)
    for (const { condition, mode } of clausesOf(read.value.claim)) {
      const found = readCondition(condition, known)
      if (!found.ok) return refuse(path, found.error)
      if (mode === 'eventually' && !isLasting(condition) && denialOfLoss(found.value))
        return refuse(path, `“${condition}” could come true before a loss; expect “always ${NO_LOSS}” on its own`)
      expectsViolation ||= mode === 'eventually' && speaksOfViolation(found.value)
    }
    const endless = readExpectation(text, Infinity)
    const clauses = endless.ok ? clausesOf(endless.value.claim) : []
    windowEnds.push(clauses.map((clause) => (clause.until === Infinity ? null : clause.until)))
    expectations.push({ ...read.value, claim: lasting(read.value.claim) })
  }
  return done({ expectations, expectsViolation, windowEnds })
}

/**
 * For each clause of each expectation, where its `within` ends, even after the run; null without one. Separate from the
 * expectations, which links store.
 */
export type WindowEnds = readonly (readonly (Micros | null)[])[]

/** Every run begins with a valid history and without a loss, so `eventually` would be trivially true of these. */
const isLasting = (condition: string): boolean => isAboutHistory(condition) || condition === NO_LOSS

function lasting(claim: Claim): Claim {
  if (claim.type !== 'clause') return { ...claim, parts: claim.parts.map(lasting) }
  return isLasting(claim.condition) ? { ...claim, mode: 'always' } : claim
}
