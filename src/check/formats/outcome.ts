import { canonical } from '../plain.ts'
import { isLikeAnAnswer, plainName } from './misnamed.ts'

const SUCCESS =
  /^:?(?:(?:(?:write|put|append|delete|cas)[_-])?ok|true|success(?:ful)?|succeeded|done|completed?|committed|applied)$/i
/** These confirm only a write or a lock. */
const ACKNOWLEDGEMENT =
  /^:?(?:ack|acked|acknowledged|yes|stored|saved|written|created|updated|appended|deleted|granted|acquired|released|(?:un)?locked)$/i
const FAILURE = /^:?(?:fail(?:ed|ure)?|error|refused|rejected|aborted)$/i
const FLAG = /^(?:ok|success|succeeded|swapped|applied|committed|granted|acquired)$/
const STATUS = /^(?:status|statuscode|outcome|err|error|failed|aborted)$/

export const saysSuccess = (value: unknown): boolean =>
  value === true || (typeof value === 'string' && SUCCESS.test(value))

export const saysFailure = (value: unknown): boolean => typeof value === 'string' && FAILURE.test(value)

/** Whether an answer is a text, or has one as its result, that is not known to confirm a write or a lock. */
export function isUnknownText(answer: unknown): boolean {
  if (typeof answer === 'string') return answer !== '' && !saysSuccess(answer) && !ACKNOWLEDGEMENT.test(answer)
  // As in `[:error :timeout]`.
  if (Array.isArray(answer)) return isUnknownText(answer[0])
  if (typeof answer !== 'object' || answer === null) return false
  return Object.entries(answer).some(([name, field]) => isLikeAnAnswer(name) && isUnknownText(field))
}

const ABSENT = /^:?(?:(?:key[ _-]?)?(?:not[ _-]?found|does[ _-]?not[ _-]?exist)|no[ _-]?(?:such[ _-]?)?(?:key|node))$/i
/** The test of RabbitMQ's Ra notes the node and the reply's headers as the error of each write: `n1 {ra_index=7}`. */
const NODE_AND_HEADERS = /^\S+ \{(?:[\w-]+=.*)?\}$/

/**
 * Whether the `:error` of an `:ok` is known to leave its success in no doubt.
 * @param mayBeAbsent The operation agrees with a key that has no value.
 */
export function isHarmlessError(error: unknown, mayBeAbsent: boolean): boolean {
  if (error == null || error === false || error === '' || (error !== true && saysSuccess(error))) return true
  return typeof error === 'string' && (NODE_AND_HEADERS.test(error) || (mayBeAbsent && ABSENT.test(error)))
}

/**
 * The first field that denies that an operation succeeded, as `“status”: "fail"`. Null if none does.
 * @param known The plain names of the fields that mean something else.
 */
export function denial(record: unknown, known: readonly string[]): string | null {
  if (typeof record !== 'object' || record === null || Array.isArray(record)) return null
  for (const [name, value] of Object.entries(record))
    if (!known.includes(name) && !known.includes(plainName(name)) && denies(plainName(name), value))
      return `“${name.slice(0, 40)}”: ${canonical(value).slice(0, 60)}`
  return null
}

/** A field that is named like an outcome must be empty or say success. */
function denies(name: string, value: unknown): boolean {
  if (value == null || value === '') return false
  if (FLAG.test(name)) return value !== 1 && !saysSuccess(value)
  if (STATUS.test(name)) {
    if (typeof value === 'boolean') return value === /^(?:err|fail|abort)/.test(name)
    return typeof value === 'number' ? value !== 0 && (value < 200 || value > 299) : !saysSuccess(value)
  }
  return saysFailure(value) || (isLikeAnAnswer(name) && (value === false || denial(value, []) !== null))
}
