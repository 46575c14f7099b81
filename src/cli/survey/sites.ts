import { must } from '../../base/assert.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { whyUnused } from '../../features/definition/unused-settings.ts'
import { findName } from '../../features/sites/own-names.ts'
import { planOf, withPlan } from '../../features/sites/plan.ts'
import { hasSites } from '../../features/sites/sites.ts'
import { healthy, type SurveyPlan, workProblem } from '../../features/survey/plan.ts'
import { basisText, withSettings } from '../../features/survey/settings.ts'
import { SITE_SEEDS, siteJobs } from '../../features/survey/site-table.ts'
import { rowName, siteReasons } from '../../features/survey/site-words.ts'
import type { Question } from '../../features/survey/survey.ts'
import { sandboxRun } from '../../files/survey/sandbox.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import { labsOnDisk } from '../loaders.ts'
import { changesOf } from './changes.ts'
import { underPreset } from './preset.ts'
import type { SurveyChoices } from './request.ts'
import { plannedOutages, planText } from './site-report.ts'

const QUESTION: Question = {
  id: 'sites',
  title: 'What if one site failed?',
  does: 'a site fails, and the other sites’ clients write',
  axis: 'ms until a write is saved',
  unit: 'ms',
  missing: 'not saved',
  costs: [{ id: 'pauseMs', label: 'pause', unit: 'ms' }],
  comparisons: [],
  why: [],
  look: { dot: 'var(--blue)' },
}

const ALL_FAILURES = {
  title: 'What if one site, cable or server failed?',
  costs: [
    ...QUESTION.costs,
    { id: 'newLeaderMs', label: 'new leader', unit: 'ms' },
    { id: 'failedAfterMs', label: 'failed write', unit: 'ms' },
  ],
}

/** The lab of `raft/sites` or `ring/sites`. */
export async function labOfSiteSurvey(name: string): Promise<AnyLab | undefined> {
  const lab = await Object.entries(labsOnDisk()).find(([id]) => name.toLowerCase() === `${id}/sites`)?.[1]()
  return lab?.sites && lab
}

/** Plans *If a site fails* for a file's run, or else for the topic's. */
export async function planSites(
  lab: AnyLab,
  choices: SurveyChoices,
  given?: Run<LabTypes>,
): Promise<Result<SurveyPlan>> {
  const stray = (['vary', 'compare', 'metric'] as const).find((option) => choices[option] !== undefined)
  if (stray) return fail(`${stray}: ${lab.id}/sites has its own rows and times; leave it out, or use set`)
  const topic = lab.topics?.find(({ id }) => id === 'sites')
  const run = given ?? (await sandboxRun(labsOnDisk(), lab, must(topic, 'the topic')))
  if (run.lab !== lab.id) return fail(`lab: expected a scenario of ${lab.id}, found one of ${run.lab}`)
  if (!hasSites(run.setup)) return fail('setup.sites: expected two sites or more, as in sites: { Dublin: 2, Paris: 1 }')
  const start = underPreset(lab, run, choices.set, given !== undefined)
  if (!start.ok) return start
  const changed = withChanges(lab, start.value.run.setup, start.value.set)
  if (!changed.ok) return changed
  const setup = changed.value
  const { seeds = SITE_SEEDS } = choices
  const outages = plannedOutages(setup).filter(({ kind }) => choices.allFailures || kind === 'none' || kind === 'site')
  const jobs = siteJobs({ ...run, setup: healthy(lab, setup), commands: [] }, outages, false)
  const rows = jobs.map((job, row) => ({ name: rowName(outages.slice(row, row + 1)), settings: {}, job }))
  const problem = workProblem(rows, seeds)
  if (problem !== null) return fail(problem)
  const question = {
    ...QUESTION,
    ...(choices.allFailures && ALL_FAILURES),
    why: siteReasons(await must(lab.sites, 'sites').survey(), setup),
  }
  const changes = given ? 'Only the file’s setup is used.' : 'The round trips are examples.'
  const basis = basisText(lab, [setup], start.value.preset)
  return ok({ question, basis, does: planText(setup, seeds), changes, warnings: [], rows, seeds })
}

function withChanges(lab: AnyLab, setup: Setup<LabTypes>, set: SurveyChoices['set'] = {}): Result<Setup<LabTypes>> {
  const { leaderIn, ...others } = set
  const changes = changesOf(lab, { set: lab.sites?.hasLeader ? others : set }, [{}])
  if (!changes.ok) return changes
  const next = withSettings(lab, setup, changes.value.settings)
  if (!next.ok) return next
  const refusal = lab.sites?.refusal?.(next.value.config, next.value.sites?.length ?? 0)
  if (refusal) return fail(`set: ${refusal}`)
  for (const key of Object.keys(changes.value.settings)) {
    const unused = whyUnused(lab, key, [next.value.config])
    if (unused !== null) return fail(`${key}: ${unused}`)
  }
  if (leaderIn === undefined) return next
  const plan = must(planOf(setup), 'a plan')
  const names = plan.sites.map(({ name }) => name)
  const site = findName([...names, 'any'], `${leaderIn}`)
  if (site < 0) return fail(`leaderIn: expected ${names.join(', ')} or any, found “${leaderIn}”`)
  return ok(withPlan<LabTypes>(lab, next.value, { ...plan, leaderIn: site === names.length ? null : site }))
}
