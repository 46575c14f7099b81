import { existsSync } from 'node:fs'
import { extname } from 'node:path'
import type { Result } from '../../base/result.ts'
import type { SurveyPlan } from '../../features/survey/plan.ts'
import { surveyTable } from '../../features/survey/words.ts'
import { surveyCsv } from '../../files/survey/survey-csv.ts'
import { BadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { expectOutput, fileOf, readJobs, readSeeds, readText, scenarioIn, STDIN, writeOutput } from '../files.ts'
import { INTERRUPTED, interruptible } from '../io.ts'
import { complain, print, printJson, printTable } from '../print.ts'
import { StatusLine } from '../progress.ts'
import { playAll } from './batches.ts'
import { readSet, readVary } from './lists.ts'
import { reportOf } from './report.ts'
import { findSurvey, planNamed, planScenario, surveyNames } from './request.ts'
import { siteOutputs } from './site-report.ts'
import { labOfSiteSurvey, planSites } from './sites.ts'

type Options = Given<'vary' | 'compare' | 'set' | 'seeds' | 'metric' | 'csv' | 'jobs', 'json' | 'allFailures'>

/** `survey NAME|SCENARIO`. The results do not depend on `--jobs`. */
export async function surveyCommand([target, ...more]: readonly string[], options: Options): Promise<number> {
  if (target === undefined)
    throw new BadInput(`survey: expected a scenario or one of ${(await surveyNames()).join(', ')}`)
  const sitesFile = (await labOfSiteSurvey(target)) && more.shift()
  if (more.length > 0) throw new BadInput(`survey: expected one survey or scenario, found also “${more.join(' ')}”`)
  const jobs = readJobs(options.jobs)
  const plan = await planOf(target, sitesFile, options)
  await expectOutput(options.csv, '--csv')
  return await interruptible(async (signal) => {
    const status = new StatusLine()
    const dots = await playAll(plan, { jobs, signal, onProgress: (done, all) => status.show(`${done} of ${all} runs`) })
    status.clear()
    if (signal.aborted) {
      complain(`stopped after ${dots.flat().length} runs`)
      return INTERRUPTED
    }
    const sites = siteOutputs(plan, dots)
    const report = sites?.report ?? reportOf(plan, dots)
    if (options.json === true) printJson(report)
    else {
      const [head = [], ...rows] = sites?.table ?? surveyTable(plan, dots)
      print(report.title, report.about, report.basis, '')
      printTable(head, rows)
      print('', report.headline, ...report.warnings.map((text) => `Warning: ${text}`))
      if (sites) print(...sites.notes, '', ...plan.question.why)
    }
    if (options.csv !== undefined) await writeOutput(options.csv, '--csv', sites?.csv() ?? surveyCsv(plan, dots))
    return 0
  })
}

async function planOf(
  target: string,
  sitesFile: string | undefined,
  { vary, set, seeds, compare, metric, allFailures }: Options,
): Promise<SurveyPlan> {
  const choices = {
    vary: vary === undefined ? undefined : readVary(vary),
    set: set === undefined ? undefined : readSet(set),
    seeds: seeds === undefined ? undefined : readSeeds(seeds),
    compare,
    metric,
    allFailures,
  }
  const sited = await labOfSiteSurvey(target)
  if (sited) {
    const given = sitesFile === undefined ? undefined : await read(fileOf(sitesFile))
    return checked(await planSites(sited, choices, given?.scenario.run))
  }
  if (allFailures) throw new BadInput('--all-failures: only raft/sites and ring/sites take it; leave it out')
  const file = fileOf(target)
  const isFile = file === STDIN || extname(file) !== '' || existsSync(file)
  // A survey and a built-in scenario may share a name. Only the scenario takes a metric.
  const isScenario = isFile && (metric !== undefined || (await findSurvey(target)) === undefined)
  return checked(isScenario ? await planScenario(await read(file), choices) : await planNamed(target, choices))
}

const read = async (file: string) => await scenarioIn(await readText(file), file)

function checked(plan: Result<SurveyPlan>): SurveyPlan {
  if (!plan.ok) throw new BadInput(plan.error.replace(/^(?=(vary|set|seeds|compare|metric):)/, '--'))
  return plan.value
}
