import { same } from '../../check/plain.ts'
import { byLatency, byLoss, byServers } from './comparisons.ts'
import { byGravity, countFailures, hasStarted } from './failures.ts'
import type { PlannedRow, SurveyPlan } from './plan.ts'
import { BROKEN } from './run-metrics.ts'
import { differ, rankOf, type RowSummary, summarize } from './summary.ts'
import type { Dot, Question } from './survey.ts'
import { amountText, figureText, limitText, partText, shareText } from './words.ts'

interface PlayedRow extends PlannedRow {
  runs: readonly Dot[]
  summary: RowSummary
}

/** What the page, the command line and the library say about a survey. `findings` has the failures first. */
export function surveyConclusion(
  { question, rows, warnings }: SurveyPlan,
  dots: readonly (readonly Dot[])[],
): { findings: string[]; warnings: readonly string[] } {
  const played = rows.flatMap((row, i) => {
    const runs = dots[i] ?? []
    const summary = summarize(runs)
    return summary ? { ...row, name: spokenName(row), runs, summary } : []
  })
  if (played.length === 0) return { findings: ['No run has finished.'], warnings }
  const findings = [
    ...failureTexts(question, played),
    missingText(question, played),
    ...harmTexts(question, played),
    (question.answers ? answersText : question.isAboutSpread ? spreadText : mediansText)(question, played),
    ...partTexts(question, played),
    luckyZeroText(question, played),
  ].filter(Boolean)
  return { findings, warnings: warnings.length === 0 && areAlike(played) ? [NO_DIFFERENCE] : warnings }
}

/** `3 servers` reads better in a sentence than `Servers = 3`. */
const spokenName = ({ name, settings, job }: PlannedRow): string =>
  [byServers(), byLoss(), byLatency()].find(({ id }) => same(Object.keys(settings), [id]))?.name(job.run.setup) ?? name

const NO_DIFFERENCE = 'Each seed gave the same result in every row, so the compared settings made no difference.'

function areAlike(rows: readonly PlayedRow[]): boolean {
  const [first, ...others] = rows.map(({ runs }) => runs.map(({ value, costs, failures }) => [value, costs, failures]))
  return others.length > 0 && others.every((results) => same(results, first))
}

/** Names the row with the greatest share, and tells whether others are affected. Empty if none is. */
function worstText(rows: readonly { name: string; count: number; total: number; what: string }[]): string {
  const [worst, next, ...more] = rows
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.count / b.total - a.count / a.total)
  if (worst === undefined) return ''
  const textOf = ({ count, total, what }: typeof worst) => `${partText(count, total)} ${what}`
  const lead = `With ${worst.name}, ${textOf(worst)}`
  if (next === undefined) return `${lead}.`
  if (rows.every((row) => textOf(row) === textOf(worst))) return `In every row, ${textOf(worst)}.`
  if (more.length > 0) return `${lead}, as did some in ${more.length + 1} other rows.`
  return `${lead}; with ${next.name}, ${partText(next.count, next.total)}.`
}

function failureTexts(question: Question, rows: readonly PlayedRow[]): string[] {
  const all = rows.flatMap(({ name, runs }) =>
    countFailures(question, runs).map((one) => ({ ...one, name, what: `${one.of} ${one.did}` })),
  )
  const refusal = rows.flatMap(({ runs }) => runs).find((dot) => dot.refusal !== undefined)?.refusal
  const found = all.filter(({ count }) => count > 0).toSorted(byGravity)
  return [...new Set(found.map(({ kind }) => kind))].flatMap((kind) => [
    worstText(all.filter((one) => one.kind === kind)),
    kind === 'refused' && refusal ? `(One refusal: ${refusal.replace(/[^.?]$/, '$&.')})` : '',
  ])
}

function missingText(question: Question, rows: readonly PlayedRow[]): string {
  function whatIn(row: PlannedRow): string {
    if (question.answers) return 'runs had a failed request'
    return `runs had ${question.limit ? `${question.missing} after ${limitText(question, row)}` : 'nothing to measure'}`
  }
  return worstText(
    rows.map((row) => ({ name: row.name, count: row.summary.missing, total: row.summary.started, what: whatIn(row) })),
  )
}

const harmTexts = ({ costs }: Question, rows: readonly PlayedRow[]): string[] =>
  costs.map(({ harm }, i) => {
    const meanOf = ({ summary }: PlayedRow) => summary.costs[i] ?? 0
    const [worst] = rows.filter(meanOf).toSorted((a, b) => meanOf(b) - meanOf(a))
    if (!harm || !worst) return ''
    return `With ${worst.name}, ${harm(`${meanOf(worst) < 1 ? Number(meanOf(worst).toPrecision(1)) : amountText(meanOf(worst))}`, worst.job.run.setup)}.`
  })

/** Says whether the first part of the value differs between the rows. */
const partTexts = ({ costs }: Question, rows: readonly PlayedRow[]): string[] =>
  costs.map(({ isPart, label, unit }, i) => {
    const meanOf = ({ summary }: PlayedRow) => summary.costs[i] ?? 0
    const [low, ...higher] = rows.filter(meanOf).toSorted((a, b) => meanOf(a) - meanOf(b))
    const high = higher.at(-1)
    if (!isPart || !low || !high) return ''
    const [least, most] = [low, high].map((row) => amountText(meanOf(row), unit))
    return differ(high.runs, low.runs, (dot) => dot.costs[i] ?? Number.NaN)
      ? `The mean time ${label} is ${most} with ${high.name}, and ${least} with ${low.name}.`
      : `The mean time ${label} shows no clear difference: ${least === most ? least : `${least} to ${most}`}.`
  })

const isUniform = ({ runs, started, least, greatest }: RowSummary): boolean =>
  runs > 1 && runs === started && least.value === greatest.value

const CHANCE = ' That may be chance.'

/** Compares the highest median with the lowest. If the rows have different fair shares, each counts against its own. */
function mediansText(question: Question, rows: readonly PlayedRow[]): string {
  const fairOf = ({ job }: PlayedRow) => question.fair?.(job.run.setup) ?? 1
  const scoreOf = (row: PlayedRow, dot = row.summary.median) => rankOf(dot) / fairOf(row)
  const ranked = rows.filter(({ summary }) => summary.median.value !== null).toSorted((a, b) => scoreOf(b) - scoreOf(a))
  const high = ranked[0]
  const low = ranked.at(-1)
  if (!high || !low) return ''
  const isRelative = fairOf(high) !== fairOf(low)
  const figure = (row: PlayedRow) =>
    figureText(question, row, row.summary) + (isRelative ? ` (${amountText(scoreOf(row))} times the fair share)` : '')
  const fair = question.fair && !isRelative ? ` The fair share is ${amountText(fairOf(high), question.unit)}.` : ''
  const among = ranked.every(({ runs }) => runs.every(hasStarted)) ? '' : ' of the other runs'
  if (rows.every(({ summary }) => summary.least.value === high.summary.least.value && isUniform(summary)))
    return `Every run gives the same result: ${figure(high)}.${fair}`
  const lead = `The median${among} is ${figure(high)}`
  if (high === low) return `${lead} with ${high.name}.${fair}`
  if (figure(high) === figure(low))
    return `${lead} in every row${ranked.length < rows.length ? ' that has one' : ''}.${fair}`
  const scores = (row: PlayedRow) => row.runs.filter(hasStarted).map((dot) => ({ ...dot, value: scoreOf(row, dot) }))
  const doubt = differ(scores(high), scores(low), rankOf) ? '' : CHANCE
  return `${lead} with ${high.name}, and ${figure(low)} with ${low.name}.${doubt}${fair}`
}

/** Compares the widest range with the narrowest. */
function spreadText({ unit }: Question, rows: readonly PlayedRow[]): string {
  const widthOf = ({ summary }: PlayedRow) => rankOf(summary.greatest) - rankOf(summary.least)
  const ranges = rows
    .toSorted((a, b) => widthOf(b) - widthOf(a))
    .filter((_, i) => i === 0 || i === rows.length - 1)
    .map(
      ({ name, summary: { least, greatest } }) =>
        `from ${amountText(least.value)} to ${amountText(greatest.value, unit)} with ${name}`,
    )
  return `The runs range ${ranges.join(', and ')}.`
}

/** Compares the highest share of yeses with the lowest. */
function answersText(question: Question, rows: readonly PlayedRow[]): string {
  const ranked = rows
    .filter(({ summary }) => summary.mean !== null)
    .toSorted((a, b) => Number(b.summary.mean) - Number(a.summary.mean))
  const high = ranked[0]
  const low = ranked.at(-1)
  if (!high || !low) return ''
  // Broken properties have been told as failures.
  if (question.id === BROKEN) return high.summary.yes === 0 ? 'No run broke a property.' : ''
  const were = `${question.unit} were ${question.answers?.[1]}`
  const lead = `${shareText(high.summary)} ${were}`
  if (high === low) return `${lead} with ${high.name}.`
  if (rows.every(({ summary }) => shareText(summary) === shareText(high.summary))) return `${lead} in every row.`
  if (high.summary.yes === 0) return `No answered ${were}.`
  const isClear = differ(high.runs, low.runs, ({ value }) => value ?? Number.NaN)
  const remark = isClear ? priceText(question, high.summary, low.summary) : CHANCE
  return `${lead} with ${high.name}, and ${shareText(low.summary)} with ${low.name}.${remark}`
}

/** A cost must grow by more than this factor to be mentioned. Less may be chance. */
const MIN_COST_RATIO = 1.25

/** Names the costs that are higher in the better row. */
function priceText({ costs }: Question, worse: RowSummary, better: RowSummary): string {
  const risen = costs.flatMap(({ label, unit }, i) => {
    const from = worse.costs[i] ?? Infinity
    const to = better.costs[i] ?? 0
    return to > MIN_COST_RATIO * from
      ? `a ${label} takes ${amountText(to, unit)} instead of ${amountText(from, unit)}`
      : []
  })
  return risen.length > 0 ? ` But then ${risen.join(', and ')}.` : ''
}

function luckyZeroText(question: Question, rows: readonly PlayedRow[]): string {
  const names = rows
    .filter(({ job, summary }) => summary.mean === 0 && question.quorums?.(job.run.setup).mustOverlap === false)
    .map(({ name }) => name)
  return names.length > 0 ? `The 0 for ${names.join(' and for ')} is no guarantee: a read can miss the write.` : ''
}
