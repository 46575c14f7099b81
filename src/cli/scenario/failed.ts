import { formatInstant, MS, type Micros } from '../../base/units.ts'
import type { ScenarioRun } from '../../engine/script/run-scenario.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Scenario } from '../../files/scenario/scenario.ts'
import { SAFE_LINK } from '../../files/saved-runs/link.ts'
import { home } from '../home.ts'
import { STDIN } from '../files.ts'
import { commandFor, linkAt, pageId } from '../replay.ts'
import { shellWord } from '../print.ts'
import { expectationText } from './expectation-text.ts'

/** The number of stories repeated as context before a failure. */
const BEFORE = 5

interface Failed {
  at: Micros
  text: string
  why: string
  found: readonly string[]
}

/** The report of a failed scenario. */
interface FailedWords {
  /** Each thing that failed with what had happened by then, how to run it again, and how to see it on the page. */
  lines: string[]
  /** The URL suffix that opens the run at its first failure. */
  link: string | null
}

/** The message for an engine error, as opposed to a failed expectation. */
export function stoppedText(error: unknown): string {
  return `the engine stopped: ${error instanceof Error ? error.message : String(error)}`
}

export async function wordsOfFailed(
  file: string,
  lab: AnyLab,
  scenario: Scenario,
  done: ScenarioRun,
  options: { config?: string | undefined; strict?: boolean | undefined; isOther?: true } = {},
  seed = done.result.seed,
): Promise<FailedWords> {
  const failed = done.runs?.find((one) => one.done.result.outcome === 'failed')
  if (failed !== undefined)
    return await wordsOfFailed(file, failed.lab, failed.scenario, failed.done, options, done.result.seed)
  const other = done.failedOther
  if (other) return await wordsOfFailed(file, lab, other.scenario, other.done, { ...options, isOther: true }, seed)
  const { config, strict, isOther } = options
  const failures = failuresOf(scenario, done)
  const lines: string[] = []
  for (const { at, text, why, found } of failures) {
    lines.push(`failed    ${isOther ? `${scenario.title}: ` : ''}${text}`, `          ${why}`)
    const before = done.stories.filter((story) => story.at <= at).slice(-BEFORE)
    for (const story of before) lines.push(`          ${formatInstant(story.at).padStart(9)}   ${story.text}`)
    lines.push(...found.map((line, i) => (i === 0 ? 'found' : '').padEnd(10) + line), '')
  }
  if (done.result.undone.some(({ optional }) => !optional))
    lines.push('What the scenario orders must happen. Where it need not, say “optional: true”.', '')
  const under = config === undefined ? '' : ` --config ${shellWord(config)}`
  lines.push('to run it again', `  ${commandFor(file, seed, strict)}${under}`)
  const [first] = failures
  if (first === undefined) return { lines, link: null }
  // The page's own scenario has other settings.
  const isAsWritten = config === undefined && !isOther
  const id = isAsWritten ? pageId(file) : null
  const link = linkAt(lab, scenario, id ?? '', first.at)
  const opens = isAsWritten && file !== STDIN && scenario.source?.beats === undefined && first.at <= scenario.until
  const serve = `${home.call} serve ${shellWord(file)} --seed ${seed} --at ${Math.round(first.at) / MS}ms`
  const command = opens ? ['to open this moment, run', `  ${serve}`] : []
  return { lines: [...lines, '', ...pageLines(link, id, seed, first.at), ...command], link }
}

function pageLines(link: string, id: string | null, seed: number, at: Micros): string[] {
  return [
    `to see it at ${formatInstant(at)}: ${home.openPage}, and put behind the address of the page`,
    `  ${link}`,
    ...(link.length > SAFE_LINK
      ? ['  (some programs cut such a long address: the file can be dropped on the page instead)']
      : []),
    ...(id === null ? [] : ['or, from its start', `  ?scenario=${id}&seed=${seed}`]),
  ]
}

function failuresOf({ until, expectsViolation }: Scenario, { result }: ScenarioRun): Failed[] {
  const broken = result.expectations.filter(({ ok }) => !ok)
  const accused = expectsViolation ? [] : result.violations
  return [
    ...broken.map((one, i): Failed => {
      const { text, atMs, windowMs } = one
      const decidedMs = atMs ?? windowMs?.to
      const at = decidedMs === undefined ? until : Math.round(decidedMs * MS)
      const why = `${atMs === null ? 'It had not come true by' : 'It was decided at'} ${formatInstant(at)}.`
      // One condition may be expected in several windows.
      const namesakes = broken.slice(0, i).filter((other) => other.text === text).length
      const { found = [] } = result.findings?.filter((finding) => finding.text === text)[namesakes] ?? {}
      return { at, text: expectationText(one), why, found }
    }),
    ...accused.map(
      ({ monitor, atMs, text }): Failed => ({
        at: atMs * MS,
        text: `no violation of ${monitor}`,
        why: `At ${formatInstant(atMs * MS)}: ${text}`,
        found: [],
      }),
    ),
  ].toSorted((x, y) => x.at - y.at)
}
