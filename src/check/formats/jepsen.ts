import { ok, type Result } from '../../base/result.ts'
import { clockTime } from './clock-time.ts'
import {
  attempt,
  type Edn,
  EdnError,
  type EdnItem,
  type EdnMap,
  ednItems,
  ednText,
  isMap,
  type Notation,
  readFirstValue,
} from './edn.ts'
import { type Asked, typeNamed } from './input.ts'
import { misnamed } from './misnamed.ts'
import { denial, isHarmlessError, saysSuccess } from './outcome.ts'
import { same } from '../plain.ts'

/** A Jepsen invocation or completion. */
export interface JepsenEvent {
  line: number
  type: 'invoke' | 'ok' | 'fail' | 'info'
  process: string
  /** The event names no process. */
  isAnonymous?: boolean
  /** The operation name as written in the file, such as `read`. */
  f: string
  /** `txn` for a transaction, which reads and writes several keys. */
  asks: Asked['type'] | 'txn'
  key: Edn | undefined
  value: Edn
  /** Nanoseconds from an arbitrary origin. */
  time: number | null
}

const TYPES = new Set<string>(['invoke', 'ok', 'fail', 'info'])

/** Events from maps such as `{:type :invoke, :f :read, :process 0, :value nil}`, in EDN or JSON. */
export function eventsOfMaps(text: string, notation: Notation): Result<JepsenEvent[]> {
  return attempt(() => {
    const events: JepsenEvent[] = []
    for (const item of ednItems(text, notation)) {
      const event = eventOfItem(item)
      if (event !== null) events.push(event)
    }
    return keysApart(events)
  })
}

/**
 * Events from a log: `history.txt`, `jepsen.log` or what was printed on a console. Each is the end of a line:
 * process, type, function, value and error. All other lines, such as stack traces, are skipped.
 */
export function eventsOfLog(text: string): Result<JepsenEvent[]> {
  return attempt(() => {
    const events: JepsenEvent[] = []
    let line = 0
    for (let from = 0; from < text.length;) {
      const end = text.indexOf('\n', from)
      const to = end === -1 ? text.length : end
      const event = eventOfLine(text.slice(from, to), ++line)
      if (event !== null) events.push(event)
      from = to + 1
    }
    return keysApart(events)
  })
}

const OPERATION = /(?:^|\s)(\d+)\s+:(invoke|ok|fail|info)\s+(\S+)(?:\s+(.*))?$/
/** The same with a name for a process. */
const NAMED = /(?:^|\s)(:?[\w.-]{1,40})\s+:(invoke|ok|fail|info)\s+(:\S+)(?:\s+(.*))?$/
/** Matches event lines with an invalid type. */
const NEARLY = /(?:^|\bjepsen\.(?:util|print)\b:?(?:\s+-)?\s+)(\d+)\s+(\S+)\s+:\S+/

function namedClientIn(text: string): RegExpExecArray | null {
  const found = NAMED.exec(text)
  return found !== null && isClient(found[1] as string, word(found[3])) ? found : null
}

/** A process with a keyword for a name is a client only if it does what clients do. */
const isClient = (name: string, f: string): boolean =>
  word(name) !== 'nemesis' && (f === 'txn' || typeNamed(f) !== undefined)

function eventOfLine(text: string, line: number): JepsenEvent | null {
  const [, process, type, f, rest = 'nil'] = OPERATION.exec(text) ?? namedClientIn(text) ?? []
  if (process === undefined || type === undefined || f === undefined) {
    const odd = NEARLY.exec(text)?.[2]
    if (odd !== undefined) throw unexpected(line, ':invoke, :ok, :fail or :info', odd)
    return null
  }
  // For other types, the rest of the line is an error or repeats the requested value.
  const isTold = type === 'invoke' || type === 'ok'
  const value = isTold ? readFirstValue(rest) : ok({ value: null, rest: '' })
  if (!value.ok) throw unexpected(line, 'a value', rest)
  const micros = clockTime(text.slice(0, 60))
  const time = micros === null ? null : 1000 * micros
  const error = ERROR_COLUMN.test(value.value.rest) ? value.value.rest.trim() : null
  const fields = { ':process': process, ':type': type, ':f': f, ':value': value.value.value }
  return eventOf({ ...fields, ':error': error, ':time': time }, line)
}

/** Jepsen prints the error after a tab. If a tab has become spaces, only a keyword tells an error from a reader's remark. */
const ERROR_COLUMN = /^(?: *\t|\s+\[?:\w)/

function eventOfItem({ value, line }: EdnItem): JepsenEvent | null {
  if (!isMap(value)) throw unexpected(line, 'a map such as {:type :invoke, :f :read, :process 0}', value)
  const message = field(value, 'message')
  // Jepsen can write its log as JSON, too.
  if (field(value, 'type') === undefined && typeof message === 'string') return eventOfLine(message, line)
  return eventOf(value, line)
}

/** Null for non-client events, such as those of the nemesis. */
function eventOf(map: EdnMap, line: number): JepsenEvent | null {
  const value = field(map, 'value') ?? null
  const f = word(field(map, 'f'))
  const isTxn = f === 'txn' || isTransaction(value)
  // Short examples leave the process out.
  const process = field(map, 'process') ?? (isTxn ? 0 : undefined)
  if (typeof process === 'string' && /^:|^nemesis$/.test(process) && !isClient(process, isTxn ? 'txn' : f)) return null
  if (typeof process !== 'string' && typeof process !== 'number')
    throw unexpected(line, 'the number of a client as :process', process)
  const type = word(field(map, 'type'))
  if (!TYPES.has(type)) throw unexpected(line, ':invoke, :ok, :fail or :info as :type', field(map, 'type'))
  const asks = isTxn ? 'txn' : typeNamed(f)
  if (asks === undefined) throw unexpected(line, FUNCTIONS, field(map, 'f'))
  const problem = type === 'ok' ? misreadAnswer(map, asks) : type === 'invoke' ? misreadCall(map, asks) : null
  if (problem !== null) throw new EdnError(`${line}: ${problem}`)
  const time = Number(field(map, 'time') ?? -1)
  return {
    line,
    type: type as JepsenEvent['type'],
    process: String(process),
    ...(field(map, 'process') === undefined && { isAnonymous: true }),
    f,
    asks,
    key: field(map, 'key'),
    value,
    time: time >= 0 ? time : null,
  }
}

const hasValue = (map: EdnMap): boolean => ':value' in map || 'value' in map

function misreadCall(map: EdnMap, asks: JepsenEvent['asks']): string | null {
  if ((asks !== 'write' && asks !== 'append') || field(map, 'value') != null) return null
  const expected = 'what is written as :value'
  const isNeeded = !hasValue(map)
  return misnamed(map, { expected, known: FIELDS, isNeeded }) ?? (isNeeded ? `expected ${expected}, found none` : null)
}

/** No other field of an `:ok` may hold its answer, or deny that it happened. */
function misreadAnswer(map: EdnMap, asks: JepsenEvent['asks']): string | null {
  const value = field(map, 'value') ?? null
  const isRead = asks === 'read' || asks === 'txn'
  const agrees = (other: Edn | undefined): boolean =>
    value === null ? !isRead && saysSuccess(other) : same(other, value) || saysSuccess(other)
  const others = Object.fromEntries(Object.entries(map).filter(([name, one]) => !FIELDS.includes(name) && !agrees(one)))
  const problem = misnamed(others, { expected: 'the answer as :value', known: [], isNeeded: isRead && !hasValue(map) })
  const denied = asks === 'read' ? null : denial(others, ['value'])
  const doubt = denied ?? errorOf(map, asks)
  return problem ?? (doubt && `expected :fail or :info as :type, found :ok with ${doubt}`)
}

/** The `:error` of an `:ok`, unless it is harmless. */
function errorOf(map: EdnMap, asks: JepsenEvent['asks']): string | null {
  const error = field(map, 'error')
  const value = field(map, 'value') ?? null
  // With jepsen.independent, the value follows its key.
  const isNothingRead = asks === 'read' && (Array.isArray(value) ? value.at(-1) : value) == null
  // What was read is judged, whatever the error says.
  if (asks === 'read' && !isNothingRead) return null
  return isHarmlessError(error, isNothingRead || asks === 'delete') ? null : `the error ${show(error)}`
}

/** The fields of an event that cannot be its value. */
const FIELDS = ['type', 'f', 'process', 'key', 'time', 'index', 'node', 'error', 'final?'].flatMap((name) => [
  name,
  `:${name}`,
])

const FUNCTIONS = ':txn, :read, :write, :cas, :append, :delete, :acquire or :release as :f'

/** `[[:r 1 [2 3]] [:append 1 4]]`, perhaps behind a key of jepsen.independent. */
function isTransaction(value: Edn): boolean {
  if (!Array.isArray(value)) return false
  const [first, second] = value
  if (!Array.isArray(first)) return value.length === 2 && Array.isArray(second) && isTransaction(second)
  return typeof first[0] === 'string' && /^:?(?:r|w|append)$/.test(first[0])
}

/**
 * jepsen.independent puts the key before each value: `[key value]`, for a compare-and-swap `[key [old new]]`. Keys are
 * taken apart if every call has one.
 */
function keysApart(events: JepsenEvent[]): JepsenEvent[] {
  const calls = events.filter(({ type }) => type === 'invoke')
  if (calls.length === 0 || !calls.every(hasKeyInValue)) return events
  for (const event of events) {
    if (!Array.isArray(event.value)) continue
    const [key = null, ...rest] = event.value
    event.key = key
    event.value = rest.length > 1 ? rest : (rest[0] ?? null)
  }
  return events
}

function hasKeyInValue({ key, value, asks }: JepsenEvent): boolean {
  if (key !== undefined || !Array.isArray(value)) return false
  if (asks === 'txn') return value.length === 2 && !Array.isArray(value[0])
  if (asks !== 'cas') return value.length === 2
  return value.length === 3 || (value.length === 2 && Array.isArray(value[1]) && value[1].length === 2)
}

/** EDN writes `:type`, JSON `type`. */
const field = (map: EdnMap, name: string): Edn | undefined => map[`:${name}`] ?? map[name]
const word = (value: Edn | undefined): string => (typeof value === 'string' ? value.replace(/^:/, '') : '')

/** An error that says what a line should have. */
export function unexpected(line: number, expected: string, found: Edn | undefined): EdnError {
  return new EdnError(`${line}: expected ${expected}, found ${show(found)}`)
}

const show = (value: Edn | undefined): string => (value === undefined ? 'none' : `“${clip(ednText(value))}”`)
const clip = (text: string): string => (text.length > 60 ? `${text.slice(0, 60)}…` : text)
