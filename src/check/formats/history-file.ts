import { withoutFences } from '../../base/code-fence.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { attempt, type Edn, EdnError, ednText, isMap, type Notation } from './edn.ts'
import { lackingAnswer } from '../linearizability/answered-history.ts'
import { inferFirstValue } from '../linearizability/first-value.ts'
import { firstMisread } from '../linearizability/unusable.ts'
import type { ForeignHistory } from './foreign-history.ts'
import { eventsOfLog, eventsOfMaps, type JepsenEvent, unexpected } from './jepsen.ts'
import type { Asked } from './input.ts'
import { type Initial, type ModelName, modelNamed, suggestModel } from '../models.ts'
import type { AnyModel, Operation } from '../operation.ts'
import { same } from '../plain.ts'
import { plainName } from './misnamed.ts'
import { denial, saysSuccess } from './outcome.ts'
import { otherFile } from './other-files.ts'
import { isTimedJson, timedOperations } from './timed-operations.ts'
import { transactionsOf } from '../transactions/read.ts'
import type { Transaction } from '../transactions/transaction.ts'

/**
 * Reads a history: Jepsen’s log or `history.txt`, events in EDN or JSON, or operations with their times in JSON
 * (docs/JUDGING-HISTORIES.md). An error names file and line, what was expected and what was found.
 */
export function readHistoryFile(text: string, file: string): Result<ForeignHistory | Transactions> {
  const clean = withoutFences(text.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n'))
  const read = readText(clean)
  if (read.ok) {
    if ('transactions' in read.value) return ok(read.value)
    const { operations, failed, suggested } = read.value
    const lacking = lackingAnswer(operations, failed)
    if (lacking !== null) return fail(`${file}: ${lacking}`)
    return ok({ ...read.value, first: suggested === 'mutex' ? null : inferFirstValue(operations, failed) })
  }
  const other = otherFile(clean)
  return fail(other === null ? `${file}:${read.error}` : `${file}: ${other}`)
}

/** A history of transactions, which `judgeTransactions` judges. */
export interface Transactions {
  transactions: Transaction[]
}

function readText(text: string): Result<Omit<ForeignHistory, 'first'> | Transactions> {
  const notation = notationOf(text)
  if (notation === 'json' && isTimedJson(text)) return timedOperations(text)
  const events = notation === null ? eventsOfLog(text) : eventsOfMaps(text, notation)
  if (!events.ok) return events
  if (events.value.length === 0) return fail(`1: expected the operations of clients, found ${NONE[notation ?? 'log']}`)
  return attempt(() => {
    const single = events.value.filter(isSingle)
    if (single.length === events.value.length) return pairUp(single)
    // A log has no value after :fail or :info, so such an event does not show that it ends a transaction.
    const odd = single.find(({ type }) => type === 'invoke' || type === 'ok')
    if (odd !== undefined) throw unexpected(odd.line, 'a transaction (:txn), as in other lines', `:${odd.f}`)
    return { transactions: transactionsOf(events.value) }
  })
}

/** An event of an operation on one key. */
type SingleEvent = JepsenEvent & { asks: Asked['type'] }
const isSingle = (event: JepsenEvent): event is SingleEvent => event.asks !== 'txn'

const NONE = {
  log: 'no line such as “0 :invoke :read nil”',
  edn: 'none',
  json: 'none',
}

/** Whether a text is a history in JSON: a list, or its first object names a client. Scenarios, runs and traces are neither. */
export const isHistoryJson = (text: string): boolean =>
  /^\s*(?:\[\s*\{|\{[^{}]*"(?:process|client|client_?id)"\s*:)/i.test(jsonStart(text))

/** The start of a text without JSON's comments. It is only good for detecting the format. */
const jsonStart = (text: string): string =>
  withoutFences(text.slice(0, 100_000)).replaceAll(/("(?:[^"\\\n]|\\.)*"?)|\/\/.*|\/\*[^]*?(?:\*\/|$)/g, '$1')

/** Null for a log, which may begin with a bracket, too. */
function notationOf(text: string): Notation | null {
  if (/^[\s[{]*"(?:[^"\\]|\\.)*"\s*:/.test(jsonStart(text))) return 'json'
  return /^\s*(?:[[(]\s*[{#;\])]|[{;]|#[_{\w])/.test(text) ? 'edn' : null
}

/** The model, with an optional initial value. Errors name the line that it does not support. */
export function modelFor(name: ModelName, history: ForeignHistory, initial: Initial | null = null): Result<AnyModel> {
  const model = modelNamed(name, initial)
  const known = new Set<string>()
  for (const [i, { input }] of history.operations.entries()) {
    const { type } = input as { type: string }
    if (known.has(type)) continue
    known.add(type)
    try {
      model.step(model.init(), input, undefined)
    } catch (error) {
      if (!(error instanceof TypeError)) throw error
      return fail(`${history.lines[i]}: expected what a ${name} understands, found :${type}`)
    }
  }
  return ok(model)
}

/** An operation and the events that it was made from. */
interface Pair {
  call: SingleEvent
  end: SingleEvent | null
  operation: Operation
}

function pairUp(events: readonly SingleEvent[]): Omit<ForeignHistory, 'first'> {
  const pairs: Pair[] = []
  const open = new Map<string, Pair>()
  for (const [at, event] of events.entries()) {
    const { process, type, f, line } = event
    const pair = open.get(process)
    if (type === 'invoke') {
      if (pair !== undefined)
        throw unexpected(line, `process ${process} to return from line ${pair.call.line} first`, ':invoke')
      const begun = { call: event, end: null, operation: operationOf(event, at) }
      open.set(process, begun)
      pairs.push(begun)
    } else {
      if (pair?.call.f !== f) throw new EdnError(strayEnd(event, pair))
      if (event.key !== undefined && !isSameKey(event.key, pair.call.key)) throw otherKey(event, pair.call)
      open.delete(process)
      pair.end = event
      if (type === 'ok') answer(pair, event, at)
    }
  }
  const happened = pairs.filter(({ end }) => end?.type !== 'fail')
  const history = assemble(happened)
  const misread = firstMisread(history.operations, true)
  if (misread !== null) throw new EdnError(`${history.ends[misread.operation]}: ${misread.why}`)
  return {
    ...history,
    failed: pairs.flatMap(({ end, operation }) => (end?.type === 'fail' ? [operation] : [])),
    suggested: suggestModel(pairs.map(({ call }) => call)),
  }
}

function answer({ call, operation }: Pair, { asks, value, line }: SingleEvent, at: number): void {
  operation.return = at
  operation.output = asks === 'read' ? value : outcomeOf(call, value)
  if (asks !== 'write' && asks !== 'cas') return
  const isComparable =
    asks === 'cas' ? Array.isArray(value) : call.value === null || [value, call.value].every(Number.isFinite)
  if (value !== null && isComparable && !same(value, call.value))
    throw unexpected(line, `the value of the call in line ${call.line}, “${ednText(call.value).slice(0, 60)}”`, value)
}

/** True if the value of an `:ok` only confirms its call. Any other value is the answer, and is judged as one. */
function outcomeOf({ asks, value: called }: SingleEvent, value: Edn): unknown {
  if (value === null || same(value, called) || saysSuccess(value)) return true
  if (!isMap(value)) return value
  // A lock may be granted with details, such as a fencing token.
  const isLock = asks === 'acquire' || asks === 'release'
  if (isLock && denial(value, []) === null && !Object.values(value).includes(false)) return true
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [plainName(name), field]))
}

/** An answer may leave out the key of its call, but it may not name another one. */
const isSameKey = (a: Edn, b: Edn | undefined): boolean => a === (b ?? null) || same(a, b)

function otherKey(end: SingleEvent, call: SingleEvent): EdnError {
  const keyText = ({ key }: SingleEvent): string =>
    key === undefined ? 'no key' : `the key “${ednText(key).slice(0, 60)}”`
  return new EdnError(
    `${end.line}: expected ${keyText(call)}, as the call in line ${call.line} has, found ${keyText(end)}; give a call and its answer the same key`,
  )
}

function strayEnd({ line, process, type, f }: SingleEvent, pair: Pair | undefined): string {
  const found = `found :${type} :${f}`
  if (pair === undefined)
    return `${line}: expected a call (:invoke) of process ${process} first, ${found}; the beginning of the file may be missing`
  return `${line}: expected the end of :${pair.call.f}, which process ${process} began in line ${pair.call.line}, ${found}`
}

function operationOf({ asks, key, value, line, process }: SingleEvent, at: number): Operation {
  const what = { type: asks, ...(key === undefined ? {} : { key }) }
  const begun = { client: process, call: at, return: null }
  if (asks === 'cas') {
    if (!Array.isArray(value) || value.length !== 2) throw unexpected(line, '[old new] for :cas', value)
    return { ...begun, input: { ...what, expected: value[0], value: value[1] } }
  }
  return { ...begun, input: asks === 'write' || asks === 'append' ? { ...what, value } : what }
}

function assemble(pairs: readonly Pair[]): Pick<ForeignHistory, 'operations' | 'lines' | 'ends' | 'times'> {
  const begin = pairs[0]?.call.time ?? 0
  const micros = (time: number | null): number => Math.round(((time ?? 0) - begin) / 1000)
  const isTimed = pairs.every(({ call, end }) => call.time !== null && (end === null || end.time !== null))
  return {
    operations: pairs.map(({ operation }) => operation),
    lines: pairs.map(({ call }) => call.line),
    ends: pairs.map(({ end }) => end?.line ?? null),
    times: isTimed
      ? pairs.map(({ call, end, operation }) => ({
          call: micros(call.time),
          return: end === null || operation.return === null ? null : micros(end.time),
        }))
      : null,
  }
}
