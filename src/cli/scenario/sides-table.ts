import { nameIds } from '../../base/names.ts'
import { formatDuration, formatInstant, type Micros } from '../../base/units.ts'
import type { Ladder } from '../../check/consistency/levels.ts'
import type { SidesRun } from '../../engine/compare/run-sides.ts'
import type { ComparedAnswer, GivenAnswer } from '../../files/comparison/compared-answers.ts'
import type { ScriptPart } from '../../features/script/script.ts'
import { isCommonVerb } from '../../features/script/script-command.ts'
import type { Sided } from '../../files/comparison/sides.ts'
import { commandFor } from '../replay.ts'
import { badNewsLines } from './bad-news.ts'
import { captionLine } from './caption-line.ts'
import { inReport } from '../../features/narration/namer.ts'
import { expectationText } from './expectation-text.ts'

/** The report of a comparison: every request with both answers, the verdicts and the expectations. */
export function tellSides({ title, about, sides }: Sided, done: SidesRun): string[] {
  const [{ scenario }] = sides
  const names = done.sides.map(({ name }) => name)
  const named: Named = (text, side) => inReport((sides[side] ?? sides[0]).scenario.run, () => nameIds(text))
  const rows = done.answers.map((answer) => ({ at: answer.call, cells: answerCells(answer, done, named) }))
  const widths = [0, 1, 2].map((i) =>
    Math.max(
      ...[['', 'request', ...names], ...rows.map(({ cells }) => cells)].map((cells) => cells[i + 1]?.length ?? 0),
    ),
  )
  const row = ([sign = '', ...cells]: readonly string[], at = ''): string =>
    `${sign.padEnd(2)}${at.padStart(9)}  ${cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join('   ')}`.trimEnd()
  const lines = [
    ...scenario.script.flatMap((part) => partLines(part)),
    ...rows.map(({ at, cells }) => ({ at, text: row(cells, formatInstant(at)) })),
  ].toSorted((x, y) => x.at - y.at)
  return [
    `${title} · ${sides.map(({ name, lab }) => (name === lab.about.title || name.toLowerCase() === lab.id ? name : `${name} (${lab.id})`)).join(' and ')}, seed ${scenario.run.setup.seed}`,
    ...(about === '' ? [] : about.trimEnd().split('\n')),
    '',
    ...(scenario.question === undefined ? [] : [`Question: ${scenario.question}`, '']),
    row(['', 'request', ...names]),
    ...lines.map(({ text }) => text),
    '',
    ...done.sides.flatMap(({ name, ladder }, i) =>
      ladder === null ? [] : levelLines(name, ladder).map((line) => named(line, i)),
    ),
    ...(done.outcome === 'passed' && scenario.conclusion !== undefined ? ['', `Answer: ${scenario.conclusion}`] : []),
    '',
    ...done.sides.flatMap(({ name, result }) =>
      result.violations.map(({ monitor, atMs, text }) => `violated  ${monitor} in ${name} at ${atMs} ms: ${text}`),
    ),
    ...done.expectations.map(
      (one) =>
        `${one.ok ? 'held     ' : 'failed   '} ${one.side === null ? '' : `${one.side}: `}${expectationText(one)}`,
    ),
    ...done.sides.flatMap(({ name, result }) =>
      (result.findings ?? []).flatMap(({ found }) => found.map((line) => `found     ${name}: ${line}`)),
    ),
    ...done.sides.flatMap(({ name, result }, i) => {
      const { lab, scenario: own } = sides[i] ?? sides[0]
      return badNewsLines(result, name, { lab, run: own.run })
    }),
    '',
    `${done.outcome}: fingerprints ${done.sides.map(({ result }) => result.fingerprint).join(' and ')}`,
  ]
}

/** Instructions for rerunning a failed comparison. */
export const failedSides = (file: string, seed: number, strict = false): string[] => [
  'to run it again',
  `  ${commandFor(file, seed, strict)}`,
]

/** Puts one side's own names into a text. */
type Named = (text: string, side: number) => string

/** Marks a row whose answers differ. A request keeps its ids if the sides have different names for them. */
function answerCells(
  { id, client, via, text, answers, verdict }: ComparedAnswer,
  { sides }: SidesRun,
  named: Named,
): string[] {
  const who = `${client}${via === null ? '' : ` asks ${via}`}`
  const asked = `${named(who, 0) === named(who, 1) ? named(who, 0) : who}: ${text}`
  const fates = sides.map(({ lost }) => (lost.some(({ operation }) => operation === id) ? ', then lost' : ''))
  return [
    verdict === 'different' ? '≠' : '',
    asked,
    ...answers.map(
      (answer, i) => (answer?.verdict === 'ok' ? answerText(answer) : named(answerText(answer), i)) + fates[i],
    ),
  ]
}

const answerText = (answer: GivenAnswer | null): string =>
  answer === null ? 'not asked' : `${answer.text} (${formatDuration(answer.after)})`

/** The narration and faults of a script part. Requests have their own rows. */
function partLines({ at, title, say, do: commands }: ScriptPart): { at: Micros; text: string }[] {
  const faults = commands.flatMap((command) =>
    Object.entries(command).flatMap(([verb, value]) =>
      isCommonVerb(verb) ? [`${verb} ${typeof value === 'string' ? value : JSON.stringify(value)}`] : [],
    ),
  )
  const words = captionLine({ title, say })
  const instant = at ?? 0
  return [words, ...faults]
    .filter((text) => text !== '')
    .map((text) => ({ at: instant, text: `  ${formatInstant(instant).padStart(9)}  — ${text}` }))
}

function levelLines(name: string, { strongest, next }: Ladder): string[] {
  const kept = strongest.length === 0 ? 'is not known to keep any level' : `keeps ${strongest.join(', ')}`
  return next === null ? [`${name} ${kept}`] : [`${name} ${kept}; not ${next.level}: ${next.why?.text ?? ''}`]
}
