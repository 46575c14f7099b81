import { fail, ok, type Result } from '../../base/result.ts'
import { clockTime } from './clock-time.ts'
import { attempt, type Edn, EdnError, type EdnItem, ednItems, type EdnMap, ednText, isMap } from './edn.ts'
import type { ForeignHistory } from './foreign-history.ts'
import { type Asked, asked } from './input.ts'
import { unexpected } from './jepsen.ts'
import { misnamed, plainName } from './misnamed.ts'
import { firstMisread } from '../linearizability/unusable.ts'
import { suggestModel } from '../models.ts'
import type { Operation } from '../operation.ts'

type Fields = Readonly<Record<string, Edn | undefined>>
type Time = number | bigint

/** An operation as the file has it. */
interface Timed {
  line: number
  client: string
  call: Time
  return: Time | null
  input: Asked
  /** The operation name as written in the file. */
  f: string
  /** Empty if the file has no such field. */
  answer: Pick<Operation, 'output'>
  /** The fields that are not read, and the input as it is written. */
  rest: { input: unknown }
}

/** Whether these are operations with a call and a return, as porcupine and `checkHistory` take them, and not events. */
export function isTimedJson(text: string): boolean {
  const first = attempt(() => ednItems(text, 'json').next().value as EdnItem | undefined)
  return first.ok && first.value !== undefined && pick(fieldsOf(first.value.value), CALL) !== undefined
}

/** Reads `[{"client": "c1", "call": 0, "return": 10, "input": {"type": "get", "key": "x"}, "output": "1"}]`. */
export function timedOperations(text: string): Result<Omit<ForeignHistory, 'first'>> {
  const read = attempt(() => Array.from(ednItems(text, 'json'), timedOf))
  if (!read.ok) return read
  const all = read.value
  const misread = firstMisread(
    all.map(({ rest, answer, return: end }) => ({
      ...rest,
      ...answer,
      client: 0,
      call: 0,
      return: end === null ? null : 0,
    })),
    true,
  )
  if (misread !== null) return fail(`${all[misread.operation]?.line}: ${misread.why}`)
  const moments = all.flatMap(({ call, return: end }) => (end === null ? [call] : [call, end])).toSorted(compare)
  const [first = 0] = moments
  const ranks = new Map<Time, number>()
  for (const moment of moments) if (!ranks.has(moment)) ranks.set(moment, ranks.size)
  const rank = (moment: Time): number => ranks.get(moment) as number
  const unit = microsPerUnit(Number(first))
  const micros = (moment: Time): number => Math.round(since(first, moment) * (unit ?? 0))
  return ok({
    operations: all.map(({ client, call, return: end, input, answer }) => ({
      client,
      call: rank(call),
      return: end === null ? null : rank(end),
      input: { ...input },
      ...answer,
    })),
    failed: [],
    lines: all.map(({ line }) => line),
    ends: all.map(({ line, return: end }) => (end === null ? null : line)),
    times:
      unit === null
        ? null
        : all.map(({ call, return: end }) => ({ call: micros(call), return: end === null ? null : micros(end) })),
    suggested: suggestModel(all.map(({ f, input }) => ({ f, asks: input.type }))),
  })
}

const CALL = ['call', 'start', 'invoke']
const RETURN = ['return', 'end']
const CLIENT = ['clientid', 'client', 'process']
const READ = new Set([...CALL, ...RETURN, ...CLIENT, 'input', 'output'])

function timedOf({ value, line }: EdnItem): Timed {
  const fields = fieldsOf(value)
  const client = pick(fields, CLIENT) ?? 0
  const call = timeOf(pick(fields, CALL))
  if (call === null) throw unexpected(line, 'a time as “call”', pick(fields, CALL))
  const end = pick(fields, RETURN) ?? null
  const returned = timeOf(end)
  if (end !== null && (returned === null || returned < call))
    throw unexpected(line, `null or a time from ${call} as “return”`, end)
  const given = isMap(fields['input']) ? fieldsOf(fields['input']) : fields['input']
  const input = inputOf(given, line)
  const unread = Object.fromEntries(Object.entries(value as EdnMap).filter(([name]) => !READ.has(plainName(name))))
  if (pick(fields, RETURN) === undefined)
    refuse(line, misnamed(unread, { expected: 'a time or null as “return”', known: [], isNeeded: true }))
  const output = outputOf(fields['output'], input, line)
  return {
    line,
    client: ednText(client),
    call,
    return: returned,
    input,
    f: ednText(pick(fieldsOf(fields['input'] ?? null), ['type', 'op', 'f', 'kind']) ?? input.type),
    answer: output === undefined || (returned === null && output === null) ? {} : { output },
    rest: { ...unread, input: given },
  }
}

function refuse(line: number, problem: string | null): void {
  if (problem !== null) throw new EdnError(`${line}: ${problem}`)
}

function inputOf(given: unknown, line: number): Asked {
  try {
    return asked(given)
  } catch (error) {
    if (error instanceof TypeError) throw new EdnError(`${line}: ${error.message}`)
    throw error
  }
}

/** The fields of a read's answer that cannot be its value. */
const ABOUT_A_READ = ['ok', 'exists', 'found', 'unknown', 'err', 'error', 'key', 'version']

/** A read's result is bare or in `value`. Go leaves that field out if the key is absent. */
function outputOf(given: Edn | undefined, { type }: Asked, line: number): unknown {
  if (!isMap(given)) return given
  const fields = fieldsOf(given)
  if (type !== 'read' || 'siblings' in fields) return fields
  const known = Object.keys(given).filter((name) => ABOUT_A_READ.includes(plainName(name)))
  if (!('value' in fields))
    refuse(line, misnamed(given, { expected: 'what was read as “value” in “output”', known, isNeeded: true }))
  return fields['value'] ?? null
}

/** Go writes `ClientId` where others write `client_id`. */
const fieldsOf = (value: Edn): Fields =>
  isMap(value) ? Object.fromEntries(Object.entries(value).map(([name, field]) => [plainName(name), field])) : {}

function pick(fields: Fields, names: readonly string[]): Edn | undefined {
  const name = names.find((each) => fields[each] !== undefined)
  return name === undefined ? undefined : fields[name]
}

function timeOf(value: Edn | undefined): Time | null {
  if (typeof value === 'string') return clockTime(value)
  return typeof value === 'number' || typeof value === 'bigint' ? value : null
}

const compare = (a: Time, b: Time): number => (a < b ? -1 : a > b ? 1 : 0)

const since = (first: Time, moment: Time): number =>
  typeof first === 'bigint' && typeof moment === 'bigint' ? Number(moment - first) : Number(moment) - Number(first)

/** Infers the unit of a Unix timestamp from its magnitude. Null for small, relative times. */
function microsPerUnit(time: number): number | null {
  if (time < 1e9) return null
  return time < 1e11 ? 1_000_000 : time < 1e14 ? 1_000 : time < 1e17 ? 1 : 0.001
}
