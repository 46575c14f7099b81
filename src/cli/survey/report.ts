import { must } from '../../base/assert.ts'
import type { SurveyPlan } from '../../contract/survey/plan.ts'
import { summarize } from '../../contract/survey/summary.ts'
import type { Dot } from '../../contract/survey/survey.ts'
import { surveyHeadline } from '../../contract/survey/words.ts'

export interface SurveyReport {
  title: string
  /** What each run does, and which settings were changed for it. */
  about: string
  headline: string
  unit: string
  rows: SurveyRow[]
}

/** A value is null if its run did not reach the outcome. Such runs rank above all others. */
interface SurveyRow {
  name: string
  settings: Readonly<Record<string, string>>
  least: number | null
  median: number | null
  greatest: number | null
  /** Of the runs that have a value. */
  mean: number | null
  /** The means of the second figures. */
  costs: Record<string, number | null>
  runs: { seed: number; value: number | null }[]
}

export function reportOf(plan: SurveyPlan, dots: readonly (readonly Dot[])[]): SurveyReport {
  const { question, does, changes } = plan
  const rows = plan.rows.map(({ name, settings }, row): SurveyRow => {
    const runs = dots[row] ?? []
    const { least, median, greatest, mean, costs } = must(summarize(runs), 'a run')
    return {
      name,
      settings,
      least: least.value,
      median: median.value,
      greatest: greatest.value,
      mean,
      costs: Object.fromEntries(question.costs.map(({ id }, i) => [id, costs[i] ?? null])),
      runs: runs.map(({ seed, value }) => ({ seed, value })),
    }
  })
  const about = `${does} ${changes}`.trim()
  return { title: question.title, about, headline: surveyHeadline(plan, dots), unit: question.unit, rows }
}
