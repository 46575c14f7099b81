import { toMs } from '../../base/units.ts'
import type { Ladder } from '../../check/consistency/levels.ts'
import { type ComparedAnswer, compareAnswers } from '../../files/comparison/compared-answers.ts'
import type { Pair } from '../../files/comparison/comparison.ts'
import { ladderOf } from '../../features/conditions/history-predicates.ts'
import type { Side, Sided } from '../../files/comparison/sides.ts'
import { type RunOptions, runToEnd, type ScenarioResult, type ScenarioRun } from '../script/run-scenario.ts'
import { checkSteps } from './check-steps.ts'

/** The results of two clusters under one script. */
export interface SidesRun {
  sides: Pair<SideRun>
  answers: readonly ComparedAnswer[]
  /** Expectations for one side or both, and the answers to a lesson's questions. */
  expectations: readonly (ScenarioResult['expectations'][number] & { side: string | null })[]
  /** One sentence for each check that had nothing to look at. */
  warnings: readonly string[]
  outcome: 'passed' | 'failed'
}

export interface SideRun {
  name: string
  result: ScenarioResult
  /** The consistency levels that the history meets; null if the lab has no history checker. */
  ladder: Ladder | null
  lost: ScenarioRun['lost']
}

/** Runs both sides to the end. The result passes if both sides pass and their joint expectations hold. */
export async function runSides(sided: Sided, options: RunOptions = {}): Promise<SidesRun> {
  const { sides, together, until, challenge } = sided
  // A challenge's expectations are its goal, which only the user can give something to check.
  const host = challenge === null ? options : { ...options, strict: false }
  const a = await runToEnd(sides[0].lab, sides[0].scenario, host)
  const b = await runToEnd(sides[1].lab, sides[1].scenario, host)
  const answers = compareAnswers(
    [
      { lab: sides[0].lab, operations: a.operations },
      { lab: sides[1].lab, operations: b.operations },
    ],
    until,
  )
  const runs = [sideRun(sides[0], a), sideRun(sides[1], b)] as const
  const same = answers.every(({ verdict }) => verdict === 'same')
  const vacuous = answers.length === 0 ? ['no request was made'] : []
  const joint = together.map(({ text, same: wanted }) => ({
    text,
    ok: wanted === same,
    side: null,
    atMs: toMs(until),
    vacuous,
  }))
  const steps = checkSteps(sided)
  const judged = ({ vacuous: why = [], ...one }: (typeof steps)[number]): Expected => ({
    ...one,
    ok: one.ok && !(host.strict && why.length > 0),
  })
  const later = await laterRuns(sided, host)
  const warnings = [
    ...runs.flatMap(({ name, result }) => result.warnings?.map((warning) => `${name}: ${warning}`) ?? []),
    ...[...joint, ...steps].flatMap(
      (one) => one.vacuous?.map((why) => `“${one.text}” had nothing to check: ${why}`) ?? [],
    ),
    ...later.flatMap((run) => run.warnings),
  ]
  const asked = [
    ...runs.flatMap(({ name, result }) => result.expectations.map((each) => ({ ...each, side: name }))),
    ...joint.map(judged),
  ]
  const expectations =
    challenge === null
      ? [...asked, ...later.flatMap(laterExpectations), ...steps.map(judged)]
      : [unmetGoal(challenge.goal, asked)]
  const accused = runs.some(({ result }, i) => result.violations.length > 0 && !sides[i]?.scenario.expectsViolation)
  return {
    sides: runs,
    answers,
    expectations,
    warnings: challenge === null ? warnings : [],
    outcome: expectations.every(({ ok }) => ok) && !accused ? 'passed' : 'failed',
  }
}

function sideRun({ name, lab }: Side, { result, operations, lost }: ScenarioRun): SideRun {
  return { name, result, lost, ladder: lab.history === undefined ? null : ladderOf(lab.history, operations) }
}

type Expected = SidesRun['expectations'][number]

/** Plays a lesson's runs after the first. */
async function laterRuns({ runs = [], ...lesson }: Sided, options: RunOptions): Promise<SidesRun[]> {
  const done: SidesRun[] = []
  for (const run of runs.slice(1))
    done.push(await runSides({ ...lesson, ...run, steps: [] }, { ...options, hasResults: false }))
  return done
}

function laterExpectations({ expectations, outcome }: SidesRun, i: number): Expected[] {
  const whole = { text: 'plays without a violation', ok: outcome === 'passed', side: null, atMs: null }
  const all = expectations.every(({ ok }) => ok) ? [...expectations, whole] : expectations
  return all.map((one) => ({ ...one, text: `Run ${i + 2}: ${one.text}` }))
}

/** A challenge's goal must not be met without user action. */
const unmetGoal = (goal: string, asked: readonly Expected[]): Expected => ({
  text: `The goal is not met by itself: ${goal}`,
  ok: asked.some(({ ok }) => !ok),
  side: null,
  atMs: null,
})
