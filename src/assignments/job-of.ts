import { fail, ok, type Result } from '../base/result.ts'
import { same } from '../check/plain.ts'
import { hasSides, readSides } from '../files/comparison/sides.ts'
import type { Seeds } from '../files/exercise/exercise.ts'
import { compile } from '../features/program/compile.ts'
import { type ReadRun, readShared } from '../files/saved-runs/read.ts'
import type { SharedRun } from '../files/saved-runs/shared-run.ts'
import { readScenario, type Scenario } from '../files/scenario/scenario.ts'
import type { Catalogue, Task } from './assignment.ts'
import type { Answer } from './hand-in.ts'
import type { ChallengeJob, MarkJob } from './job.ts'
import { MISSING } from './marks.ts'
import { derivedSeeds } from './seeds.ts'

/** Prepares the marking of an answer, or says why it gets no points. */
export async function jobOf(
  task: Exclude<Task, { type: 'practice' | 'written' }>,
  { code, run }: Omit<Answer, 'task'>,
  chosen: Seeds | null,
  from: Catalogue,
): Promise<Result<MarkJob>> {
  if (task.type === 'challenge') return run === undefined ? fail(MISSING) : await challengeJob(task, run, from)
  if (code === undefined) return fail(MISSING)
  if (code.trim() === '') return fail('The program is empty')
  const compiled = compile(code)
  const seeds = chosen ?? derivedSeeds(task, code)
  if (compiled.ok)
    return ok({ type: 'program', exercise: task.exercise, code, seeds, areSeedsDerived: chosen === null })
  const [problem] = compiled.problems
  return fail(`Line ${problem?.line ?? 1}: ${problem?.text ?? 'expected a program'}`)
}

type ChallengeTask = Extract<Task, { type: 'challenge' }>

/** The setups with which these challenges were released. Hand-ins made with them stay valid. */
const RELEASED_SETUPS: Readonly<Record<string, object>> = {
  'clocks/fool-the-time': { config: { plan: 'none' } },
  'transactions/shop-one-crash': { config: { layout: 'shop', commit: 'twoPhase', guests: 4 } },
}

/** Takes only the student's own commands from the run. Setup, script, goal and budget are the teacher's. */
async function challengeJob(task: ChallengeTask, data: unknown, from: Catalogue): Promise<Result<MarkJob>> {
  const read = await readShared(from.labs, data, from.findScenario, 'The run')
  if (!read.ok) return fail(read.problem ?? read.error)
  if (!read.value.sameVersion) return fail('The run was made by a newer version of Netsplit')
  const today = await jobFrom(task, task.scenario, read.value)
  const setup = RELEASED_SETUPS[task.key]
  if (!today.ok || !today.value.isAltered || setup === undefined) return today
  const released = await jobFrom(task, { ...task.scenario, setup }, read.value)
  return released.ok && !released.value.isAltered ? released : today
}

async function jobFrom(task: ChallengeTask, file: object, read: ReadRun): Promise<Result<ChallengeJob>> {
  const { lab, besideLab, shared } = read
  // These labs follow the version that the student used.
  const labs = { [besideLab.id]: async () => besideLab, [lab.id]: async () => lab }
  const wrong = fail(`Expected a run of “${task.title}”, found one of another lab`)
  if (hasSides(file)) {
    const sided = await readSides(labs, file)
    if (!sided.ok || sided.value.challenge === null || shared.beside === undefined) return wrong
    const { sides, challenge, together, until } = sided.value
    if (sides[0].lab.id !== lab.id) return wrong
    const both = withCommands([sides[0].scenario, sides[1].scenario], [shared, shared.beside])
    return ok({ type: 'challenge', challenge, together, until: Math.max(until, shared.beside.until), ...both })
  }
  const one = await readScenario({ [lab.id]: async () => lab }, file)
  if (!one.ok) return wrong
  // The run may name an earlier release of the challenge.
  const scenario = { ...one.value.scenario, ...(shared.plan?.id === task.key && shared.plan.challenge && shared.plan) }
  const { challenge, until } = scenario
  if (!challenge) return wrong
  const own = withCommands([scenario], [shared])
  return ok({ type: 'challenge', challenge, together: [], until: Math.max(until, shared.moment.at), ...own })
}

function withCommands(
  scenarios: readonly Pick<Scenario, 'run' | 'script' | 'expectations'>[],
  handed: readonly Pick<SharedRun, 'run'>[],
): Pick<ChallengeJob, 'sides' | 'isAltered'> {
  const sides = scenarios.map(({ run, script, expectations }, i) => {
    const commands = handed[i]?.run.commands.filter(({ scripted }) => scripted !== true) ?? []
    return { run: { ...run, commands }, script, expectations }
  })
  return { sides, isAltered: sides.some(({ run }, i) => !same(run.setup, handed[i]?.run.setup)) }
}
