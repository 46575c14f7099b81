import { performance } from 'node:perf_hooks'
import { badNews } from '../../features/outcome/result.ts'
import { runSides } from '../../engine/compare/run-sides.ts'
import { type Host, type RunOptions, runToEnd, type ScenarioResult } from '../../engine/script/run-scenario.ts'
import type { Skipped } from '../../engine/script/skipped.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import { BadInput } from '../bad-input.ts'
import { type FailedWords, stoppedText, wordsOfFailed } from '../scenario/failed.ts'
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
  try {
    const outcome =
      content.type === 'run'
        ? await savedFailure(file, content.data)
        : {
            seed,
            ...(await (content.type === 'sides' ? runSidesOnce : runSeed)(file, content.text, seed, {
              ...host,
              strict,
            })),
          }
    return { ...outcome, seconds: (performance.now() - begun) / 1000 }
  } catch (error) {
    if (error instanceof BadInput) return { problem: error.message }
    throw error
  }
}

type Outcome = Pick<Run, 'failure' | 'warnings' | 'notes'>

async function runSeed(file: string, text: string, seed: number, options: RunOptions): Promise<Outcome> {
  const { lab, scenario } = await scenarioIn(text, file, { seed })
  const host = { ...options, showsNames: true }
  checkControls(file, text, lab, scenario)
  try {
    const done = await runToEnd(lab, scenario, host)
    const warnings = [...(done.result.warnings ?? []), ...misspeltInputs(scenario)]
    if (done.result.outcome === 'passed') return { failure: null, warnings, notes: done.result.notes }
    const words = await wordsOfFailed(file, lab, scenario, done, host)
    return { failure: failure(file, text, done.result, words, host.strict), warnings }
  } catch (error) {
    host.signal?.throwIfAborted()
    return { failure: stopped(file, seed, error) }
  }
}

/** Like `runSeed`, for a two-sided comparison. */
async function runSidesOnce(file: string, text: string, seed: number, host: RunOptions): Promise<Outcome> {
  const sided = await sidesIn(text, file, { seed })
  if (sided === null) return { failure: null }
  try {
    const done = await runSides(sided, { ...host, showsNames: true })
    const { outcome, warnings } = done
    const notes = done.sides.flatMap(({ name, result }) => result.notes?.map((note) => `${name}: ${note}`) ?? [])
    if (outcome === 'passed') return { failure: null, warnings, notes }
    const broken = done.expectations.filter(({ ok }) => !ok)
    const why = broken.map((each) => `failed ${expectationText(each)}${inSide(each.side)}${atText(each.atMs)}`)
    const found = done.sides.flatMap(({ name, result }) => result.violations.map((each) => ({ ...each, name })))
    why.push(...found.map((each) => `violated ${each.monitor}${inSide(each.name)}${atText(each.atMs)}: ${each.text}`))
    const line = broken[0] === undefined ? 1 : lineOf(text, broken[0].text, [])
    const told = [...tellSides(sided, done), '', ...failedSides(file, seed, host.strict)]
    const run = commandFor(file, seed, host.strict)
    return { failure: { seed, why, line, run, page: pageOf(file, seed), link: null, told }, warnings }
  } catch (error) {
    host.signal?.throwIfAborted()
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
  const run = commandFor(file, seed)
  return {
    seed,
    why: [why],
    line: 1,
    run,
    page: pageOf(file, seed),
    link: null,
    told: [why, '', 'to run it again', `  ${run}`],
  }
}

function pageOf(file: string, seed: number): string | null {
  const id = pageId(file)
  return id === null ? null : `?scenario=${id}&seed=${seed}`
}

function failure(
  file: string,
  text: string,
  result: ScenarioResult,
  { lines, link }: FailedWords,
  strict?: boolean,
): Failure {
  const { seed, expectations, violations } = result
  const broken = expectations.filter(({ ok }) => !ok)
  const why = [
    ...broken.map((each) => `failed ${expectationText(each)}${atText(each.atMs)}`),
    ...violations.map((each) => `violated ${each.monitor}${atText(each.atMs)}: ${each.text}`),
  ]
  return {
    seed,
    why,
    line: broken[0] === undefined ? 1 : lineOf(text, broken[0].text, result.undone),
    run: commandFor(file, seed, strict),
    page: pageOf(file, seed),
    link,
    told: lines,
  }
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

const inSide = (name: string | null): string => (name === null ? '' : `, in ${name}`)
const atText = (atMs: number | null): string => (atMs === null ? '' : ` (${atMs} ms)`)
