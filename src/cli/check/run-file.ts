import { badNews } from '../../features/outcome/result.ts'
import { runSides } from '../../engine/compare/run-sides.ts'
import { type Host, type RunOptions, runToEnd, type ScenarioResult } from '../../engine/script/run-scenario.ts'
import type { Skipped } from '../../engine/script/skipped.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import { badInputText } from '../bad-input.ts'
import { stoppedText, wordsOfFailed } from '../scenario/failed.ts'
import { expectationText } from '../scenario/expectation-text.ts'
import { nameOf, scenarioIn, sidesIn } from '../files.ts'
import { commandFor, pageId } from '../replay.ts'
import { failedSides, tellSides } from '../scenario/sides-table.ts'
import { verifiedLines, verify } from '../verify.ts'
import type { Failure, Run } from './checked.ts'
import { misspeltInputs } from './misspelt-inputs.ts'
import { checkControls } from './named-controls.ts'

/** One run of a file. A saved run has its own seed. */
export interface FileOrder {
  file: string
  content: { type: 'scenario' | 'sides'; text: string } | { type: 'run'; data: unknown }
  seed: number
  strict?: boolean | undefined
  isTrusted: boolean
}

export type FileAnswer = Run | { problem: string }

/** Runs a scenario with one seed. A saved run is verified, as `run` does it. */
export async function runFile({ file, content, seed, strict }: FileOrder, host: Host): Promise<FileAnswer> {
  const begun = performance.now()
  const options = { ...host, strict, showsNames: true }
  try {
    const outcome =
      content.type === 'run'
        ? await savedFailure(file, content.data)
        : content.type === 'sides'
          ? await runSidesOnce(file, content.text, seed, options)
          : await runSeed(file, content.text, seed, options)
    return { seed, ...outcome, seconds: (performance.now() - begun) / 1000 }
  } catch (error) {
    return { problem: badInputText(error) }
  }
}

type Outcome = Pick<Run, 'failure' | 'warnings' | 'notes'>

async function runSeed(file: string, text: string, seed: number, options: RunOptions): Promise<Outcome> {
  const { lab, scenario } = await scenarioIn(text, file, { seed })
  checkControls(file, text, lab, scenario)
  try {
    const done = await runToEnd(lab, scenario, options)
    const { outcome, notes, expectations, violations, undone } = done.result
    const warnings = [...(done.result.warnings ?? []), ...misspeltInputs(scenario)]
    if (outcome === 'passed') return { failure: null, warnings, notes }
    const { lines, link } = await wordsOfFailed(file, lab, scenario, done, options)
    const reasons = reasonsOf(text, expectations, violations, undone)
    return {
      failure: { ...failureAt(file, done.result.seed, options.strict), ...reasons, link, told: lines },
      warnings,
    }
  } catch (error) {
    options.signal?.throwIfAborted()
    return { failure: stopped(file, seed, error) }
  }
}

/** Like `runSeed`, for a two-sided comparison. */
async function runSidesOnce(file: string, text: string, seed: number, options: RunOptions): Promise<Outcome> {
  const sided = await sidesIn(text, file, { seed })
  if (sided === null) return { failure: null }
  try {
    const done = await runSides(sided, options)
    const { outcome, warnings, expectations } = done
    const notes = done.sides.flatMap(({ name, result }) => result.notes?.map((note) => `${name}: ${note}`) ?? [])
    if (outcome === 'passed') return { failure: null, warnings, notes }
    const found = done.sides.flatMap(({ name, result }) => result.violations.map((each) => ({ ...each, side: name })))
    const reasons = reasonsOf(text, expectations, found, [])
    const told = [...tellSides(sided, done), '', ...failedSides(file, seed, options.strict)]
    return { failure: { ...failureAt(file, seed, options.strict), ...reasons, told }, warnings }
  } catch (error) {
    options.signal?.throwIfAborted()
    return { failure: stopped(file, seed, error) }
  }
}

async function savedFailure(file: string, data: unknown): Promise<Outcome & { seed: number }> {
  const verified = await verify(data, nameOf(file))
  const { seed, outcome } = verified
  const notes = badNews([...verified.results, ...(verified.beside?.results ?? [])]).map(({ text }) => text)
  if (outcome === 'passed') return { seed, failure: null, notes }
  const told = verifiedLines(verified)
  const why = told.filter((line) => /^(failed|doubt) /.test(line))
  const run = commandFor(file, null)
  return { seed, failure: { seed, why, line: 1, run, page: null, link: null, told } }
}

/** Records an engine error as a failure, so that other seeds and files still run. */
function stopped(file: string, seed: number, error: unknown): Failure {
  const why = stoppedText(error)
  const failure = failureAt(file, seed)
  return { ...failure, why: [why], told: [why, '', 'to run it again', `  ${failure.run}`] }
}

/** A failure with the ways to repeat it, and so far without a reason. */
function failureAt(file: string, seed: number, strict?: boolean): Failure {
  const id = pageId(file)
  const page = id === null ? null : `?scenario=${id}&seed=${seed}`
  return { seed, why: [], line: 1, run: commandFor(file, seed, strict), page, link: null, told: [] }
}

/** In a comparison, a finding may name its side. */
type OfSide<Finding> = Finding & { side?: string | null }

function reasonsOf(
  text: string,
  expectations: readonly OfSide<ScenarioResult['expectations'][number]>[],
  violations: readonly OfSide<ScenarioResult['violations'][number]>[],
  undone: readonly Skipped[],
): Pick<Failure, 'why' | 'line'> {
  const broken = expectations.filter(({ ok }) => !ok)
  const why = [
    ...broken.map((each) => `failed ${expectationText(each)}${whereText(each)}`),
    ...violations.map((each) => `violated ${each.monitor}${whereText(each)}: ${each.text}`),
  ]
  return { why, line: broken[0] === undefined ? 1 : lineOf(text, broken[0].text, undone) }
}

/** The source line of a failed expectation or an unexecuted command; 1 if not found. */
function lineOf(text: string, expectation: string, undone: readonly Skipped[]): number {
  const order = undone.find((each) => expectation.startsWith(each.text))
  if (order !== undefined) return placeIn(text, order.place)
  const [words = ''] = expectation.replace(/^(always|never|eventually)\s+/, '').split('\n')
  return text.split('\n').findIndex((line) => line.includes(words)) + 1 || 1
}

/** The line of `script[2]` or `steps[1].then[0]`. */
function placeIn(text: string, place: string): number {
  const path = [...place.matchAll(/\w+/g)].map(([word]) => (/^\d+$/.test(word) ? Number(word) : word))
  const read = readScenarioText(text, '')
  return (read.ok ? read.value.where(path)?.line : undefined) ?? 1
}

const whereText = ({ side = null, atMs }: OfSide<{ atMs: number | null }>): string =>
  `${side === null ? '' : `, in ${side}`}${atMs === null ? '' : ` (${atMs} ms)`}`
