import { parseWhole } from '../../../base/typed/amounts.ts'
import { fail, ok, type Result } from '../../../base/result.ts'
import { same } from '../../../check/plain.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { SurveyJob } from '../../../features/survey/plan.ts'
import type { SurveySettings } from '../../../features/survey/survey.ts'
import { writeLink } from '../../../files/saved-runs/link.ts'
import { ONE_FUTURE } from '../../../files/saved-runs/shared-run.ts'
import { entryNow, queryNow } from '../../core/address/entries.ts'
import { say } from '../../core/notices.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { type Choice, MY_RUN, RUN_COUNTS, type Wish } from './choice.ts'

const PARTS = ['metric', 'compare', 'rows', 'runs', 'from', 'says'].map((part) => `survey.${part}`)
/** Web servers refuse addresses of about 8,000 characters. */
const MAX_QUERY = 6_000
const LINK = 'run='

/** The parameters that give this chart again. `survey.from` is a run's link, which has its settings and version. */
export function parametersOf(lab: AnyLab, { run, measure, compare, rows, runs }: Choice): Record<string, string> {
  const own = 'metric' in measure ? measure : null
  const link = writeLink(lab, {
    run,
    plan: own && { id: '', title: 'My run', about: '', until: own.until, script: own.script, expectations: [] },
    fired: [],
    moment: { at: 0, steps: 0 },
    view: { panel: null, selected: null, speed: 1 },
    fingerprint: null,
    futures: ONE_FUTURE,
  })
  const rowText = (row: SurveySettings) =>
    Object.entries(row)
      .map((pair) => pair.join(':'))
      .join(',')
  return {
    survey: `${lab.id}/${'survey' in measure ? measure.survey : MY_RUN}`,
    ...(own && { 'survey.metric': own.metric }),
    ...(own?.says && { 'survey.says': own.says }),
    'survey.compare': compare,
    'survey.rows': rows.map(rowText).join(';'),
    'survey.runs': `${runs}`,
    'survey.from': link.slice(LINK.length),
  }
}

export const fitsAddress = (parameters: Record<string, string>): boolean =>
  Object.values(parameters).join().length <= MAX_QUERY

/** Leaves out a run that is too long. */
export function queryOf(parameters: Record<string, string>): string {
  const query = new URLSearchParams(parameters)
  if (!fitsAddress(parameters)) query.delete('survey.from')
  return query.toString().replaceAll(/%(2F|3A|3B|2C)/g, decodeURIComponent)
}

/** Names a chart's entry in the browser's history. It holds a run that the address leaves out, and outlasts a reload. */
export const partOf = (parameters: Record<string, string>): string =>
  fitsAddress(parameters) ? 'chart' : `${LINK}${parameters['survey.from']}`

/** The page's query, with the run that only its entry holds. */
export function wholeQuery(): URLSearchParams {
  const query = queryNow()
  const { part } = entryNow()
  if (part?.startsWith(LINK)) query.set('survey.from', part.slice(LINK.length))
  return query
}

/** Applies the parameters of an address to the job that its `survey` names. */
export async function readWish(query: URLSearchParams, given: SurveyJob): Promise<Result<Wish>> {
  const unknown = [...query.keys()].find((key) => key.startsWith('survey.') && !PARTS.includes(key))
  if (unknown !== undefined)
    return fail(`${unknown.slice(0, 40)}: there is no such parameter; expected one of ${PARTS.join(', ')}`)
  const [metric, compare, rowsText, runsText, from, says] = PARTS.map((key) => query.get(key) ?? undefined)
  const runs = RUN_COUNTS.find((count) => count === parseWhole(runsText ?? ''))
  if (runsText !== undefined && runs === undefined)
    return fail(`survey.runs: expected one of ${RUN_COUNTS.join(', ')}, found “${runsText.slice(0, 40)}”`)
  const rows = rowsText === undefined ? undefined : readRows(rowsText)
  if (rows === null) return fail('survey.rows: expected the same settings in each row, as in “w:1,r:1;w:2,r:2”')
  if (metric !== undefined && 'survey' in given.measure)
    return fail(`survey.metric: only ${given.run.lab}/${MY_RUN} takes a metric`)
  const job = from === undefined ? ok(given) : await readFrom(from, given)
  if (!job.ok) return job
  return ok({
    run: job.value.run,
    measure: { ...job.value.measure, ...(metric !== undefined && { metric, ...(says !== undefined && { says }) }) },
    compare,
    rows,
    runs,
  })
}

function readRows(text: string): SurveySettings[] | null {
  if (text === '') return [{}]
  // A comma before a digit is part of a number, as in “1,500 ms”.
  const pairs = text.split(';').map((row) => row.split(/,(?!\d)/).map((pair) => pair.split(':')))
  const keys = [...new Set(pairs[0]?.map(([key]) => key?.trim().toLowerCase()))]
  const isRegular = pairs.every(
    (row) =>
      row.every(({ length }) => length === 2) &&
      same(
        row.map(([key]) => key?.trim().toLowerCase()),
        keys,
      ),
  )
  return isRegular ? pairs.map((row) => Object.fromEntries(row)) : null
}

async function readFrom(link: string, { run: { lab }, measure }: SurveyJob): Promise<Result<SurveyJob>> {
  const { readLink } = await import('../../../files/saved-runs/read-link.ts')
  const read = await readLink(engineLoaders, LINK + link, async () => null)
  if (!read.ok) return fail(`survey.from: ${read.error}`)
  const {
    shared: { run, plan },
    doubts,
  } = read.value
  if (run.lab !== lab) return fail(`survey.from: expected a run of ${lab}, found one of ${run.lab}`)
  if (doubts.length > 0) say({ text: doubts.join(' '), tone: 'bad' })
  return ok({
    run,
    measure: 'metric' in measure && plan ? { ...measure, script: plan.script, until: plan.until } : measure,
  })
}
