import { decodeText, roughText } from '../../base/decode-text.ts'
import { otherFile } from '../../check/formats/other-files.ts'
import { assumedOf, readInitial, valuesIn } from '../../check/linearizability/first-value.ts'
import { modelFor, readHistoryFile } from '../../check/formats/history-file.ts'
import { type ForeignHistory, placeNames } from '../../check/formats/foreign-history.ts'
import { judgeLevels } from '../../check/consistency/levels.ts'
import { checkHistory } from '../../check/linearizability/linearizability.ts'
import { MODEL_NAMES, type ModelName } from '../../check/models.ts'
import { readFirstValues } from '../../check/transactions/first-values.ts'
import { type IsolationLevel, LEVELS } from '../../check/transactions/graph.ts'
import { judgeTransactions } from '../../check/transactions/judge.ts'
import { valueText } from '../../check/words.ts'
import { BadInput, orBadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { bytesOf, nameOf, readWhole } from '../files.ts'
import { printJson } from '../print.ts'
import { reportHistory } from './report.ts'
import { tellTransactions } from './transactions-report.ts'
import { tellTextbookHistory } from './textbook-report.ts'
import { isTextbookHistory } from '../../check/textbook/read.ts'

type HistoryOptions = Given<'model' | 'initial' | 'maxSteps' | 'level', 'json'>

/**
 * `history FILE [--model NAME] [--initial VALUE] [--max-steps N] [--json]`: 0 if it is linearizable, else 1.
 * `history FILE [--level LEVEL] [--initial VALUE] [--json]`: the same for transactions, at a level of isolation.
 */
export async function historyCommand(files: readonly string[], options: HistoryOptions): Promise<number> {
  const [file] = files
  if (file === undefined || files.length > 1) throw new BadInput('history: expected one FILE')
  const maxSteps = options.maxSteps === undefined ? undefined : readWhole(options.maxSteps, '--max-steps', 0)
  const title = nameOf(file)
  const text = await readText(file)
  if (isTextbookHistory(text)) return tellTextbookHistory(title, text, options, maxSteps)
  // The kind of history decides which options are valid, so its own faults come first.
  const history = orBadInput(readHistoryFile(text, title))
  // Elle's names are accepted, though the file itself shows which of the two it is.
  const isElle = options.model === 'list-append' || options.model === 'rw-register'
  const wanted = isElle ? null : readModel(options.model)
  const level = readLevel(options.level)
  if ('transactions' in history) {
    if (wanted !== null) throw new BadInput(`--model: ${title} has transactions, which take --level`)
    if (maxSteps !== undefined) throw new BadInput(`--max-steps: ${title} has transactions, which take --level`)
    const first = options.initial === undefined ? null : readFirstValues(options.initial, history.transactions)
    if (first?.ok === false) throw new BadInput(`--initial: ${first.error}`)
    const judged = judgeTransactions(history.transactions, first?.value)
    return tellTransactions(title, judged, level ?? 'serializable', options.json === true)
  }
  if (level !== null || isElle)
    throw new BadInput(`--${isElle ? 'model' : 'level'}: ${title} has no transactions; they would be marked :f :txn`)
  const name = wanted ?? history.suggested
  const initial = initialOf(history, name, options.initial)
  const model = orBadInput(modelFor(name, history, initial), `${title}:`)
  const found = checkHistory(model, history.operations, maxSteps === undefined ? {} : { maxSteps })
  const ladder = judgeLevels(model, history.operations, found)
  if (options.json === true) {
    const { lines, ends } = history
    printJson({ model: name, initial: initial?.value ?? null, ...found, lines, ends, ladder })
  } else reportHistory({ file: title, name, initial: initial?.says ?? null, history, found, ladder })
  return found.verdict === 'ok' ? 0 : 1
}

/** The initial value, given or assumed, and what to say about it. Null if keys plainly start empty. */
function initialOf(
  history: ForeignHistory,
  model: ModelName,
  given: string | undefined,
): { value: unknown; says: string } | null {
  if (model === 'mutex') {
    if (given !== undefined) throw new BadInput('--initial: a mutex is free at first')
    return null
  }
  if (given !== undefined) {
    const value = readInitial(given, valuesIn(history.operations))
    return { value, says: `The first value is ${valueText(value)}.` }
  }
  const inferred = history.first
  if (inferred === null) return null
  const where = placeNames(history)(inferred.place)
  const value = valueText(inferred.value)
  if (assumedOf(inferred) === null)
    return {
      value: null,
      says: `A client sees ${value} before anybody writes it (${where}). If the store began with that, give it as --initial.`,
    }
  return {
    value: inferred.value,
    says: `The first value is taken to be ${value}, which a client sees before anybody writes (${where}). Set another with --initial.`,
  }
}

function readModel(name: string | undefined): ModelName | null {
  if (name === undefined) return null
  const found = MODEL_NAMES.find((known) => known === name.toLowerCase())
  if (found === undefined) throw new BadInput(`--model: expected ${MODEL_NAMES.join(', ')}, found “${name}”`)
  return found
}

function readLevel(name: string | undefined): IsolationLevel | null {
  if (name === undefined) return null
  // Elle writes `:strong-serializable` for strict serializability.
  const plain = name
    .trim()
    .toLowerCase()
    .replace(/^:/, '')
    .replaceAll(/[\s_]+/g, '-')
    .replace('strong-serializable', 'strict-serializable')
  const found = LEVELS.find((known) => known === plain)
  if (found === undefined) throw new BadInput(`--level: expected ${LEVELS.join(', ')}, found “${name}”`)
  return found
}

async function readText(file: string): Promise<string> {
  const bytes = await bytesOf(file, 'a file with a history')
  const text = decodeText(bytes, nameOf(file))
  if (text.ok) return text.value
  const advice = otherFile(roughText(bytes.subarray(0, 10_000)))
  throw new BadInput(advice === null ? text.error : `${nameOf(file)}: ${advice}`)
}
