import { failAt, ok, type Result } from '../../base/result.ts'
import { withMistake } from '../../features/definition/config.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { labAt } from '../../features/definition/versions.ts'
import type { Bounds } from '../../features/run/search-model.ts'
import type { Place } from '../../features/run/moment.ts'
import type { AnyRun } from '../../engine/messages.ts'
import { Timeline } from '../../engine/timeline/timeline.ts'
import type { Attempt } from '../../engine/search/exercise.ts'
import { ownServers } from '../../files/exercise/exercise-defaults.ts'
import { readScenarioOf, type Scenario } from '../../files/scenario/scenario.ts'
import { EMPTY_TEST, scenarioOfTest } from '../../hunt/exercise-problem.ts'
import { type Given, searchOffer, smallSearch, surroundingsOf } from '../../search/setup.ts'
import { didYouMean } from '../../base/did-you-mean.ts'

/** Where a search begins, with the bounds that suit it. */
export interface Start {
  lab: AnyLab
  run: AnyRun
  from: Place | null
  bounds: Bounds
  /** For a program: what its stages must keep to. */
  given?: Given
  /** The numbers of servers in the exercise's tests. */
  tested?: readonly number[]
}

/** The lab's small cluster. `config` has the program, in the workbench. */
export async function smallStart(lab: AnyLab, mistake: string | undefined, given: Given): Promise<Result<Start>> {
  const problem = mistakeProblem(lab, mistake)
  if (problem !== null) return failAt('mistake', problem)
  const small = await smallSearch(lab, { ...given, mistake: mistake ?? null })
  return small.ok ? ok({ lab, ...small.value, from: null, ...(given.config && { given }) }) : small
}

/** A program's small cluster, with the exercise's settings. */
export async function programStart(
  { lab, exercise, code }: Attempt,
  servers: Given['servers'],
): Promise<Result<Start>> {
  const read = readScenarioOf(lab, scenarioOfTest(lab, exercise, EMPTY_TEST, code, 0))
  if (!read.ok) return read
  const { setup } = read.value.scenario.run
  const start = await smallStart(lab, undefined, {
    config: setup.config,
    surroundings: surroundingsOf(setup),
    servers: servers ?? ownServers(exercise.exercise, exercise.servers),
  })
  const tested = [...new Set(exercise.tests.flatMap((test) => test.servers ?? exercise.servers))]
  return start.ok ? ok({ ...start.value, tested }) : start
}

/** The end of a scenario, which is played with the mistake. Of a lesson, it is the end of the first run. */
export async function scenarioStart(
  newest: AnyLab,
  scenario: Scenario,
  mistake: string | undefined,
): Promise<Result<Start>> {
  const { run, script, until } = scenario
  const lab = labAt(newest, run.labVersion)
  const problem = mistakeProblem(lab, mistake)
  if (problem !== null) return failAt('mistake', problem)
  const made = lab.mistakes.find(({ name }) => name === mistake)
  const config = { ...run.setup.config, ...(made && withMistake(lab, run.setup.config, made, true)) }
  // A lab that refuses does so before a long scenario is played.
  if (lab.search === undefined) {
    const refusal = await searchOffer(lab, config)
    if (!refusal.ok) return refusal
  }
  const timeline = new Timeline(lab, { ...run, setup: { ...run.setup, config } }, { script, spacing: 0 })
  timeline.seek(until)
  const offer = await searchOffer(lab, timeline.world.config)
  return offer.ok ? ok({ lab, run: timeline.run(), from: timeline.moment, bounds: offer.value.bounds }) : offer
}

function mistakeProblem({ id, mistakes }: AnyLab, mistake: string | undefined): string | null {
  const names = mistakes.map(({ name }) => name)
  if (mistake === undefined || names.includes(mistake)) return null
  if (names.length === 0) return `${id} has none, found “${mistake}”`
  return `expected one of ${names.join(', ')}, found “${mistake}”${didYouMean(mistake, names)}`
}
