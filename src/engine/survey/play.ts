import { must } from '../../base/assert.ts'
import type { Micros } from '../../base/units.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { labAt } from '../../features/definition/versions.ts'
import { isBad, type RunOutcome, type RunResult } from '../../features/outcome/result.ts'
import { askedBy } from '../../features/survey/comparisons.ts'
import { seeded, type SurveyJob } from '../../features/survey/plan.ts'
import { REPORTED, resultIdOf, runMetrics } from '../../features/survey/run-metrics.ts'
import type { Dot, Measurement } from '../../features/survey/survey.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { measured } from '../metrics/measured.ts'
import { loadOutcomeParts, outcomeOf } from '../outcome/outcome.ts'
import { recorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import { unhashed } from '../timeline/unhashed.ts'
import { driverOf } from './driver.ts'
import { outagePlayer } from './outage-player.ts'
import { metricsOf } from '../metrics/metrics-view.ts'

/** Returns the function that plays and measures one run of a row. */
export async function surveyPlayer(newest: AnyLab, job: SurveyJob): Promise<(seed: number) => Dot> {
  const { run, measure, compare } = job
  const lab = unhashed(labAt(newest, run.labVersion))
  if (job.outage) return await outagePlayer(lab, job)
  if ('survey' in measure) {
    const found = (await lab.surveys?.())?.find(({ id }) => id === measure.survey)
    const survey = askedBy(must(found, `a survey called ${measure.survey}`), compare)
    return (seed) => {
      const driver = driverOf(new Simulation<LabTypes>(lab, { setup: seeded(run.setup, seed, survey), commands: [] }))
      return { seed, ...survey.play(driver), commands: driver.commands }
    }
  }
  const { metric, script, until } = measure
  const parts = await loadOutcomeParts(lab)
  const valueOf = valueReader(lab, metric, until)
  return (seed) => {
    const setup = { ...run.setup, seed }
    const timeline = new Timeline(lab, { ...run, setup }, { script, spacing: 0, recorders, metrics: true })
    timeline.seek(until)
    const outcome = outcomeOf(timeline, parts)
    return { seed, value: valueOf(timeline, outcome), costs: [], commands: [], ...failuresOf(timeline, outcome) }
  }
}

function valueReader(lab: AnyLab, metric: string, until: Micros) {
  const resultId = resultIdOf(metric)
  if (resultId !== undefined)
    return (_: Timeline, outcome: RunOutcome) => Number(outcome.some((one) => one.id === resultId && isBad(one)))
  const column = runMetrics(lab).findIndex(({ name }) => name === metric)
  const { size } = REPORTED[must(runMetrics(lab)[column], `a metric called ${metric}`).unit]
  return (timeline: Timeline) => {
    const value = measured(timeline, until)[column] ?? null
    return value === null ? null : value / size
  }
}

/** A request that is open at the end is overdue after this many times the run's slowest success. Others are still under way. */
const OVERDUE = 2

const isWrongAnswer = (result: RunResult): boolean =>
  isBad(result) && (result.kind === 'wrong' || result.kind === 'loss')

function failuresOf(timeline: Timeline, outcome: RunOutcome): Pick<Measurement, 'failures' | 'requests' | 'refusal'> {
  const { violations, refusals, history } = timeline.chronicle
  const { all, failed, unknown } = metricsOf(timeline).latency
  const dueBefore = timeline.world.now - OVERDUE * (all?.max ?? 0)
  const unanswered = unknown + history.records.filter((one) => one.return === null && one.call < dueBefore).length
  const refusal = (timeline.notDone[0] ?? refusals.find(({ scripted }) => !scripted))?.why
  return {
    failures: {
      broken: Number(violations.length > 0),
      wrong: Number(violations.length === 0 && outcome.some(isWrongAnswer)),
      refused: Number(refusal !== undefined),
      unfinished: Number(timeline.hasScriptLeft),
      unanswered,
      failed,
    },
    requests: (all?.count ?? 0) + failed + unanswered,
    ...(refusal !== undefined && { refusal }),
  }
}
