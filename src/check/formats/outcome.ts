import { canonical } from '../plain.ts'
import { isLikeAnAnswer, plainName } from './misnamed.ts'

const SUCCESS = /^:?(?:ok|true|success(?:ful)?|succeeded|done|completed?|committed|applied)$/i
const FAILURE = /^:?(?:fail(?:ed|ure)?|error|refused|rejected|aborted)$/i
const FLAG = /^(?:ok|success|succeeded|swapped|applied|committed|granted|acquired)$/
const STATUS = /^(?:status|statuscode|outcome|err|error|failed|aborted)$/

export const saysSuccess = (value: unknown): boolean =>
  value === true || (typeof value === 'string' && SUCCESS.test(value))

export const saysFailure = (value: unknown): boolean => typeof value === 'string' && FAILURE.test(value)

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
