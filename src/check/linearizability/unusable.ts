import { type Asked, asked, INPUT_FIELDS } from '../formats/input.ts'
import { misnamed } from '../formats/misnamed.ts'
import { denial, isUnknownText, saysFailure } from '../formats/outcome.ts'
import type { Operation } from '../operation.ts'
import { canonical, same } from '../plain.ts'
import { flag, valuesRead } from '../store-models.ts'

// The search lets an answer that it cannot use fit any order. These checks keep that from becoming a pass.

/** An operation, by its place in the history, and what is wrong with it. */
export interface Unusable {
  operation: number
  why: string
}

const FIELDS = ['client', 'call', 'return', 'input', 'output']
/** The fields of an answer that `flag` reads, or that repeat the call. */
const IN_AN_ANSWER = ['ok', 'swapped', 'success', 'key', 'value']
const NO_ANSWER = /^:?(?:unknown|info|time(?:d-?)?out)$/i

const isRecord = (value: unknown): value is object => typeof value === 'object' && value !== null
const isWrite = ({ type }: Asked): boolean => type === 'write' || type === 'append' || type === 'delete'
const show = (output: unknown): string => canonical(output).slice(0, 60)

/**
 * The first operation that would be misread, such as one whose answer is in another field.
 * @param isBuiltIn Whether the model is one of `models`. Of any other, it is unknown which operations need an answer.
 */
export function firstMisread(operations: readonly Operation[], isBuiltIn: boolean): Unusable | null {
  // Go prints every field of a struct, so `"Ok": false` beside other fields may only mean that writes do not use it.
  const writesSayOk = isBuiltIn && operations.some(({ input, output }) => flag(output) && isWrite(asked(input)))
  for (const [operation, one] of operations.entries()) {
    const what = isBuiltIn ? asked(one.input) : null
    const why =
      misnamedOutput(one, what) ??
      (what && (misnamedValue(one, what) ?? deniedSuccess(one, what) ?? misreadFlag(one, what, writesSayOk))) ??
      (what && unknownAnswer(one, what))
    if (why !== null) return { operation, why }
  }
  return null
}

function misnamedOutput(one: Operation, what: Asked | null): string | null {
  if (one.return === null || one.output != null) return null
  const isNeeded = what !== null && !isWrite(what) && !('output' in one)
  return misnamed(one, { expected: 'the answer as “output”', known: FIELDS, isNeeded })
}

function misnamedValue({ input }: Operation, what: Asked): string | null {
  if (what.type !== 'write' && what.type !== 'append' && what.type !== 'cas') return null
  const fields = isRecord(input) && !Array.isArray(input) ? input : {}
  if (what.value !== undefined || 'value' in fields) return null
  const expected = 'what is written as “value”'
  return (
    misnamed(fields, { expected, known: INPUT_FIELDS, isNeeded: true }) ?? `expected ${expected}, found none in “input”`
  )
}

/** An operation that the model would count as done, although a field beside its answer, or in it, says otherwise. */
function deniedSuccess(one: Operation, what: Asked): string | null {
  const said = flag(one.output)
  if (one.return === null || what.type === 'read' || (said === false && !isWrite(what))) return null
  const isEcho = 'value' in what && same(one.output, what.value)
  const found =
    denial(one, [...FIELDS, 'key', 'value']) ??
    denial(isEcho ? null : one.output, said === undefined ? ['key', 'value'] : IN_AN_ANSWER)
  if (found === null) return null
  return isWrite(what)
    ? `expected a write that succeeded, found ${found}; leave out one that had no effect`
    : `expected the outcome as true or false in “output”, found ${found}`
}

/** An answer that says whether the operation succeeded, in a way that the model would not notice. */
function misreadFlag({ return: end, output }: Operation, what: Asked, writesSayOk: boolean): string | null {
  if (end === null || what.type === 'read' || flag(output) === true) return null
  if (isWrite(what)) {
    const isRefused = flag(output) === false && (writesSayOk || !isRecord(output) || Object.keys(output).length === 1)
    if (!isRefused && !saysFailure(output)) return null
    return `expected a write that succeeded, found the answer ${show(output)}; leave out one that had no effect`
  }
  if (!isRecord(output) || Array.isArray(output) || flag(output) === false) return null
  return misnamed(output, { expected: 'true or false as “ok” in the answer', known: [], isNeeded: true })
}

/** A lock may be granted with a token, such as `n1` or a UUID. */
const TOKEN = /^\S*\d\S*$/

/** A write or a lock that the model would count as done, although its answer may as well say the opposite. */
function unknownAnswer({ return: end, output }: Operation, what: Asked): string | null {
  if (end === null || what.type === 'read' || what.type === 'cas' || flag(output) !== undefined) return null
  const isEcho = Object.values(what).some((part) => same(part, output))
  if (isEcho || !isUnknownText(output)) return null
  if (isWrite(what))
    return `expected a write that succeeded, found the answer ${show(output)}; record "ok" if it did, and leave it out if it had no effect`
  // A refusal in plain words is for `whyIgnored`.
  if (saysFailure(output) || (typeof output === 'string' && TOKEN.test(output))) return null
  return `expected the outcome as true or false, found the answer ${show(output)}`
}

/** The answers that a built-in model lets pass without looking at them, in the order of the history. */
export const ignoredAnswers = (operations: readonly Operation[]): Unusable[] =>
  operations.flatMap((one, operation) => {
    const why = whyIgnored(one, asked(one.input))
    return why === null ? [] : { operation, why }
  })

function whyIgnored(one: Operation, what: Asked): string | null {
  const { output } = one
  if (isWrite(what)) return null
  const name = what.type === 'read' || what.type === 'cas' ? `the ${what.type}` : 'the request'
  if (one.return === null) {
    const isAnswer = what.type === 'read' ? valuesRead(output).length > 0 : flag(output) === true
    if (!isAnswer || saysFailure(output) || (typeof output === 'string' && NO_ANSWER.test(output))) return null
    return `${name} has the answer ${show(output)}, but no time as “return”`
  }
  if (!('output' in one)) return `${name} has returned, but has no “output”`
  if (what.type === 'read' || output === undefined || flag(output) !== undefined) return null
  // An acknowledgement or a token grants a lock.
  if (what.type !== 'cas' && output !== 0 && !saysFailure(output)) return null
  return `${name} has the answer ${show(output)}, which is neither true nor false`
}

/** Why a history that fits some order still has no verdict. `nameOf` names an operation by its place. */
export function ignoredText([first, ...others]: readonly Unusable[], nameOf: (place: number) => string): string {
  const count = others.length === 0 ? '1 answer' : `${others.length + 1} answers`
  return first === undefined ? '' : `${count} could not be judged. In ${nameOf(first.operation)}, ${first.why}.`
}
