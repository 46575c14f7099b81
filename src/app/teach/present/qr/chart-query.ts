import { same } from '../../../../check/plain.ts'
import { placeText } from '../../../core/address/entries.ts'
import { queryOf } from '../../../play/survey/address.ts'
import { completed, MY_RUN } from '../../../play/survey/choice.ts'
import { jobOnPage } from '../../../play/survey/open.ts'
import type { Chart } from '../../../play/survey/session.ts'
import { plainQuery } from './plain-query.ts'

/** Names the run behind a chart, and the choices that are not its defaults. Null if the chart needs a packed run. */
export async function chartQuery({ lab, choice, plan, parameters }: Chart): Promise<string | null> {
  const { run, measure, compare, rows, runs } = choice
  const behind = await plainQuery()
  const job = jobOnPage('survey' in measure ? measure.survey : MY_RUN)
  if (behind === null || !same(job.run, run)) return null
  if (
    'metric' in measure &&
    !same({ ...job.measure, metric: measure.metric, says: undefined }, { says: undefined, ...measure })
  )
    return null
  const wishes = [{}, { compare }, { compare, rows }].flatMap((wish) => [wish, { ...wish, runs }])
  const least = wishes.find((wish) => same(completed(lab, plan.question, { run, measure, ...wish }), choice))
  if (least === undefined) return null
  const needed = ['survey', 'survey.metric', ...Object.keys(least).map((part) => `survey.${part}`)]
  const query = queryOf(Object.fromEntries(Object.entries(parameters).filter(([name]) => needed.includes(name))))
  // A survey alone opens over this sandbox.
  const sandbox = lab.topics?.[0]?.namedSandbox?.name ?? ''
  return behind === placeText({ lab: lab.id, sandbox }) ? query : `${behind}&${query}`
}
