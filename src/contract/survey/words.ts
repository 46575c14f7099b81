import type { PlannedRow, SurveyPlan } from './plan.ts'
import { differ, rankOf, type RowSummary, summarize } from './summary.ts'
import type { Dot, Question } from './survey.ts'

/** `1,396 ms`, `4.2 s`, `49 %`. */
export function amountText(value: number | null, unit = ''): string {
  if (value === null) return '–'
  const rounded = Number(value.toFixed(value >= 10 ? 0 : value >= 1 ? 1 : 2))
  return `${rounded < 1000 ? rounded : rounded.toLocaleString('en')} ${unit}`.trim()
}

const limitText = (limit: number, unit: string): string =>
  unit === 'ms' ? amountText(limit / 1000, 's') : amountText(limit, unit)

/** The result of one run of a row: `4 rounds`, `over 3 s`, `old`. */
export function resultText(question: Question, { job }: PlannedRow, value: number | null): string {
  const { answers, unit, unitOfOne = unit, missing } = question
  if (value !== null) return answers?.[value] ?? amountText(value, value === 1 ? unitOfOne : unit)
  return question.limit ? `over ${limitText(question.limit(job.run.setup), unit)}` : missing
}

/** A run without an answer is neither a yes nor a no. */
const shareText = ({ yes, runs, missing }: RowSummary): string => `${amountText(yes)} of ${amountText(runs - missing)}`

/** A row's main figure: its median, or `20 of 100 old`. */
export function figureText(question: Question, row: PlannedRow, summary: RowSummary): string {
  if (question.answers === undefined) return resultText(question, row, summary.median.value)
  return `${shareText(summary)} ${question.answers[1]}`
}

/** The results as cells of text, with the headings first. */
export function surveyTable({ question, rows }: SurveyPlan, dots: readonly (readonly Dot[])[]): string[][] {
  const { answers, costs } = question
  const head = ['row', 'runs', ...(answers ?? ['least', 'median', 'greatest']), question.missing]
  const lines = rows.flatMap((row, i) => {
    const summary = summarize(dots[i] ?? [])
    if (summary === null) return []
    const { runs, missing, yes, least, median, greatest } = summary
    const results = answers
      ? [`${runs - missing - yes}`, `${yes}`]
      : [least, median, greatest].map(({ value }) => resultText(question, row, value))
    const paid = costs.map(({ unit }, cost) => amountText(summary.costs[cost] ?? null, unit))
    return [[row.name, `${runs}`, ...results, `${missing}`, ...paid]]
  })
  return [[...head, ...costs.map(({ label }) => `${label}, mean`)], ...lines]
}

/** The figures of the highest and the lowest row, and a warning if chance can explain the difference. */
export function surveyHeadline({ question, rows }: SurveyPlan, dots: readonly (readonly Dot[])[]): string {
  const { answers, unit } = question
  const ranked = rows
    .flatMap((row, i) => {
      const runs = dots[i] ?? []
      const summary = summarize(runs)
      return summary ? { row, runs, summary, rank: answers ? (summary.mean ?? 0) : rankOf(summary.median) } : []
    })
    .toSorted((a, b) => b.rank - a.rank)
  const unanswered = answers && ranked.find(({ summary }) => summary.missing === summary.runs)
  if (unanswered) return `With ${unanswered.row.name}, none of the ${unit} gave a result.`
  const [high, low] = [ranked[0], ranked.at(-1)]
  if (!high || !low) return 'No run has finished.'
  const figure = ({ row, summary }: typeof high) => (answers ? shareText(summary) : figureText(question, row, summary))
  if (!answers && low.summary.median.value === null && !question.limit)
    return 'Most runs have nothing to measure for this metric.'
  const isClear = differ(high.runs, low.runs, answers ? ({ value }) => value ?? Number.NaN : rankOf)
  const doubt = isClear ? '' : ' That may be chance.'
  if (question.limit && high.summary.median.value === null && low.summary.median.value !== null) {
    const [missing, runs] = [amountText(high.summary.missing), amountText(high.summary.runs)]
    const limit = limitText(question.limit(high.row.job.run.setup), unit)
    return `With ${high.row.name}, ${missing} of ${runs} runs had ${question.missing} after ${limit}. With ${low.row.name}, the median is ${figure(low)}.${doubt}`
  }
  const lead = answers ? `${figure(high)} ${unit} were ${answers[1]}` : `The median is ${figure(high)}`
  if (high === low) return `${lead} with ${high.row.name}.`
  if (figure(high) === figure(low)) return `${lead} in every row.`
  return `${lead} with ${high.row.name}, and ${figure(low)} with ${low.row.name}.${doubt || priceText(question, high.summary, low.summary)}`
}

/** A cost must grow by more than this factor to be mentioned. Less may be chance. */
const MIN_COST_RATIO = 1.25

/** For a yes-or-no question, names the costs that are higher in the better row. */
function priceText({ answers, costs }: Question, worse: RowSummary, better: RowSummary): string {
  const risen = costs.flatMap(({ label, unit }, i) => {
    const [from, to] = [worse.costs[i] ?? Infinity, better.costs[i] ?? 0]
    return to > MIN_COST_RATIO * from
      ? `a ${label} takes ${amountText(to, unit)} instead of ${amountText(from, unit)}`
      : []
  })
  return answers && risen.length > 0 ? ` But then ${risen.join(', and ')}.` : ''
}
