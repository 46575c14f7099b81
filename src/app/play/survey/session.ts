import { create } from 'zustand'
import { must } from '../../../base/assert.ts'
import { inCaseOf } from '../../../base/did-you-mean.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { planSurvey, questionOf, type SurveyPlan } from '../../../features/survey/plan.ts'
import { variableSettings } from '../../../features/survey/settings.ts'
import type { Survey } from '../../../features/survey/survey.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { useStore } from '../../core/store.ts'
import { NOT_STARTED, runSurvey, type SurveyProgress } from '../../core/worker/survey-pool.ts'
import { parametersOf } from './address.ts'
import { type Choice, completed, NOTHING, runsAfter, type Wish } from './choice.ts'

export interface Chart {
  /** In the version of the chart's runs. */
  lab: AnyLab
  surveys: readonly Survey[]
  choice: Choice
  plan: SurveyPlan
  parameters: Record<string, string>
  /** Set if *What if…* has given its runs, which cannot be changed. Returns there. */
  back?: () => void
}

/** The last chart and its runs. It is kept while the user watches one of them. */
export const useSurvey = create<SurveyProgress & { chart: Chart | null }>()(() => ({ ...NOT_STARTED, chart: null }))

let stop = (): void => undefined

export const stopRuns = (): void => stop()

export function startRuns(chart = useSurvey.getState().chart): void {
  stop()
  if (chart === null) return
  useSurvey.setState({ ...NOT_STARTED, chart })
  const jobs = chart.plan.rows.map(({ job }) => job)
  stop = runSurvey(jobs, chart.plan.seeds, (progress) => useSurvey.setState(progress))
}

export const isWhole = ({ choice }: Chart, dots: SurveyProgress['dots']): boolean =>
  dots.length > 0 && dots.every(({ length }) => length === choice.runs)

/** Replaces the chart and starts its runs. Set `opens` if the chart is not on screen yet. Returns a refusal, or null. */
export async function choose(wish: Wish, { opens = false } = {}): Promise<string | null> {
  const newest = await must(engineLoaders[wish.run.lab], 'the lab of a survey')()
  const lab = labAt(newest, wish.run.labVersion)
  const question = await questionOf(lab, wish.measure)
  if (!question.ok) return question.error
  const { comparisons } = question.value
  const known = [...comparisons.map(({ id }) => id), NOTHING]
  const names = [...known, ...variableSettings(lab).map(({ key }) => key)]
  if (wish.compare !== undefined && !names.includes(inCaseOf(wish.compare, names)))
    return `survey.compare: expected ${known.join(', ')} or a setting, found “${wish.compare.slice(0, 40)}”`
  const next = completed(lab, question.value, wish)
  const before = opens ? undefined : useSurvey.getState().chart?.choice
  const choice = before ? { ...next, runs: runsAfter(before, wish, next) } : next
  const settings = comparisons.find(({ id }) => id === choice.compare)?.needs?.(choice.run.setup) ?? {}
  const plan = await planSurvey(lab, { ...choice, settings, seeds: { first: 1, last: choice.runs }, isLenient: true })
  if (!plan.ok) return plan.error
  const surveys = (await lab.surveys?.()) ?? []
  const parameters = parametersOf(newest, choice)
  // The user may have left meanwhile, and then nothing would stop the workers.
  if (opens || useStore.getState().dialog === 'survey')
    startRuns({ lab, surveys, choice, plan: plan.value, parameters })
  return null
}
