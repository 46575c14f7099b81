import { inCaseOf } from '../../../base/did-you-mean.ts'
import { parseShare, parseTimeRange } from '../../../base/typed/amounts.ts'
import type { Micros } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { serverCount } from '../../../features/definition/setup.ts'
import { whyUnused } from '../../../features/definition/unused-settings.ts'
import { rowsOf } from '../../../features/survey/comparisons.ts'
import { missingProcess } from '../../../features/survey/missing-process.ts'
import { MAX_ROWS, scriptOf, type SurveyJob, type SurveyPlan } from '../../../features/survey/plan.ts'
import { configsOf, rowRun } from '../../../features/survey/row-run.ts'
import { setupAt } from '../../../features/what-if/variation.ts'
import { kindOf, settingText, tidied, variableSettings, withSettings } from '../../../features/survey/settings.ts'
import type { Question, SurveySettings } from '../../../features/survey/survey.ts'
import type { LabTypes, Setup } from '../../../kernel/types.ts'

/** All that the user has chosen. It determines the chart, and the address holds it. */
export interface Choice extends SurveyJob {
  /** One of the question's comparisons, a setting, or `NOTHING`. */
  compare: string
  rows: readonly SurveySettings[]
  runs: number
}

/** A choice whose missing parts take their defaults. */
export type Wish = SurveyJob & { [Part in 'compare' | 'rows' | 'runs']?: Choice[Part] | undefined }

export const NOTHING = 'nothing'
export const MY_RUN = 'my-run'
export const RUN_COUNTS = [20, 100, 1000]
export const LENGTHS: readonly Micros[] = [5e6, 10e6, 30e6, 60e6]

/** A cluster with more servers begins with the fewest runs. */
const LARGE = 100

const isLarge = ({ setup }: Choice['run'], rows: Choice['rows']): boolean =>
  rows.some(({ servers }) => Number(servers ?? serverCount(setup.processes)) > LARGE)

const usualRuns = ({ run, rows }: Pick<Choice, 'run' | 'rows'>): number => (isLarge(run, rows) ? 20 : 100)

/** A changed chart keeps the number of runs that the user has chosen, unless its clusters have become large. */
export function runsAfter(before: Choice, wish: Wish, next: Choice): number {
  if (usualRuns(next) < usualRuns(before)) return usualRuns(next)
  return wish.runs ?? (before.runs === usualRuns(before) ? usualRuns(next) : before.runs)
}

/** The settings that can matter, beside the question's own comparisons. An address may have `chosen` any other. */
export function otherSettings(lab: AnyLab, question: Question, { run, measure }: SurveyJob, chosen: string) {
  const isIdle =
    !run.setup.workload &&
    !run.commands.some(({ command: { type } }) => type === 'invoke' || type === 'workload' || type === 'act') &&
    !('script' in measure && measure.script.length > 0)
  const { configs } = configsOf(lab, { run, script: scriptOf({ run, measure }) })
  const isOfClients = (key: string) => lab.settings.some((one) => one.key === key && one.ofClients)
  const canMatter = (key: string) =>
    (question.settings?.includes(key) ?? (key !== lab.variantSetting && !(isIdle && isOfClients(key)))) &&
    whyUnused(lab, key, configs) === null
  return variableSettings(lab).filter(
    ({ key }) => (key === chosen || canMatter(key)) && !question.comparisons.some(({ id }) => id === key),
  )
}

/** The values that a setup has for a row's settings. */
export const rowIn = (lab: AnyLab, setup: Setup<LabTypes>, row: SurveySettings = {}): SurveySettings =>
  Object.fromEntries(Object.keys(row).map((key) => [key, settingText(lab, setup, key)]))

/** The row with the user's setting, or -1. The chart's own run decides, because a link opens it over another run. */
export function ownRow({ lab, choice, plan }: { lab: AnyLab; choice: Choice; plan: SurveyPlan }): number {
  const setup = setupAt(lab, choice.run)
  return plan.rows.findIndex(({ settings, job }) =>
    same(rowIn(lab, setup, settings), rowIn(lab, job.run.setup, settings)),
  )
}

export function completed(lab: AnyLab, question: Question, wish: Wish): Choice {
  const { run, measure } = wish
  const given = wish.rows?.map((row) => tidied(lab, row))
  const keys = given && Object.keys(given[0] ?? {})
  const fitting = question.comparisons.find(({ rows, needs }) => {
    if (keys) return same(Object.keys(rows[0] ?? {}), keys)
    // A chart opens on a comparison that has a row for the user's own run.
    const needed = needs?.(run.setup) ?? {}
    return same(rowIn(lab, run.setup, needed), needed)
  })
  const names = [...question.comparisons.map(({ id }) => id), NOTHING, ...variableSettings(lab).map(({ key }) => key)]
  const compare = inCaseOf(wish.compare ?? fitting?.id ?? keys?.[0] ?? NOTHING, names)
  const rows = given ?? firstRows(lab, question, wish, compare)
  return { run, measure, compare, rows, runs: wish.runs ?? usualRuns({ run, rows }) }
}

/** The suggested rows, and one with the user's own setting. */
function firstRows(lab: AnyLab, question: Question, job: SurveyJob, compare: string): SurveySettings[] {
  if (compare === NOTHING) return [{}]
  const { run } = job
  const script = scriptOf(job)
  const own = setupAt(lab, run)
  const common = { ...question.fixed, ...question.needs?.(own) }
  const needed = withSettings(lab, own, common)
  const setup = needed.ok ? needed.value : own
  // If the user has changed the setting on the way, the values around its first one are of interest too.
  const around = () =>
    (own.config === run.setup.config ? [setup] : [run.setup, setup]).flatMap((one) => valuesAround(lab, one, compare))
  const suggested = question.comparisons.find(({ id }) => id === compare)?.rows ?? rowsOf(compare, around())
  const valid = [rowIn(lab, setup, suggested[0]), ...suggested].flatMap((row) => {
    const read = rowRun(lab, { run, script }, row, { common: needed.ok ? common : {} })
    if (!read.ok || question.refusal?.(read.value.run.setup)) return []
    const played = read.value.run.setup
    return 'script' in job.measure && missingProcess(run, script, played) ? [] : [rowIn(lab, played, row)]
  })
  return inOrder(valid).slice(0, MAX_ROWS)
}

function valuesAround(lab: AnyLab, setup: Setup<LabTypes>, key: string): readonly (string | number)[] {
  if (key === 'loss') return ['0%', '10%', '25%']
  if (key === 'latency') return ['5ms..10ms', '20ms..40ms', '80ms..160ms']
  const kind = kindOf(lab, key)
  const own = amountOf(settingText(lab, setup, key))
  if (kind?.type === 'choice') return kind.among
  if (kind?.type === 'switch') return ['off', 'on']
  if (kind?.type === 'duration') return own === 0 ? ['100ms', '1s'] : [`${own / 2}us`, `${own * 2}us`]
  return [Math.ceil(own / 2), Math.min(Math.max(1, own * 2), kind?.max ?? lab.defaults.maxServers)]
}

/** NaN for a word. */
const amountOf = (text = ''): number => parseTimeRange(text)?.min ?? parseShare(text) ?? Number.parseFloat(text)

/** Sorts rows by their values, and drops repeated ones. */
export const inOrder = (rows: readonly SurveySettings[]): SurveySettings[] =>
  rows
    .filter((row, i) => rows.findIndex((other) => same(other, row)) === i)
    .toSorted(
      (a, b) =>
        Object.keys(a)
          .map((key) => amountOf(a[key]) - amountOf(b[key]))
          .find(Boolean) ?? 0,
    )
