import { isMapping } from '../../base/formats/json.ts'
import { fail, type Result } from '../../base/result.ts'
import type { SurveyPlan } from '../../features/survey/plan.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import { optionsProblem } from '../options-problem.ts'
import { labsWithPrograms } from '../program/labs.ts'
import { playAll } from './batches.ts'
import { reportOf, type SurveyReport } from './report.ts'
import { planNamed, planScenario, type SurveyChoices } from './request.ts'
import { siteOutputs } from './site-report.ts'
import { labOfSiteSurvey, planSites } from './sites.ts'

export interface SurveyOptions extends SurveyChoices {
  signal?: AbortSignal
  /** For `raft/sites` and `ring/sites`: a parsed scenario, whose setup replaces the topic's. */
  scenario?: object
}

const OPTIONS = ['vary', 'compare', 'set', 'seeds', 'metric', 'signal', 'scenario', 'allFailures']

/** The library's `survey`. */
export async function surveyTarget(target: unknown, options: SurveyOptions): Promise<SurveyReport> {
  const problem = optionsProblem('survey', options, OPTIONS) ?? shapeProblem(options)
  if (problem !== null) throw new RangeError(problem)
  const plan = await planOf(target, options)
  if (!plan.ok) throw new RangeError(plan.error)
  const dots = await playAll(plan.value, { jobs: 1, signal: options.signal })
  options.signal?.throwIfAborted()
  return siteOutputs(plan.value, dots)?.report ?? reportOf(plan.value, dots)
}

function shapeProblem(options: SurveyOptions): string | null {
  const { vary = {}, set = {}, seeds, metric = '', compare, allFailures = false } = options
  if (!isMapping(vary) || !Object.values(vary).every(Array.isArray))
    return 'vary: expected a list for each setting, as in { servers: [3, 5] }'
  if (!isMapping(set)) return 'set: expected a value for each setting, as in { servers: 3 }'
  if (typeof metric !== 'string') return 'metric: expected its name, as in “messages”'
  if (typeof (compare ?? '') !== 'string') return 'compare: expected its name, as in “loss”'
  if (typeof allFailures !== 'boolean') return 'allFailures: expected true or false'
  return optionsProblem('seeds', seeds, ['first', 'last'])
}

async function planOf(target: unknown, { scenario, ...choices }: SurveyOptions): Promise<Result<SurveyPlan>> {
  const sited = typeof target === 'string' && (await labOfSiteSurvey(target))
  if (sited) {
    const given = scenario === undefined ? undefined : await readScenario(labsWithPrograms(), scenario)
    return given?.ok === false ? given : await planSites(sited, choices, given?.value.scenario.run)
  }
  if (scenario !== undefined) return fail('scenario: only raft/sites and ring/sites take one; leave it out')
  if (choices.allFailures) return fail('allFailures: only raft/sites and ring/sites take it; leave it out')
  if (typeof target === 'string') return await planNamed(target, choices)
  const read = await readScenario(labsWithPrograms(), target)
  return read.ok ? await planScenario(read.value, choices) : read
}
