import { isMapping, jsonIn } from '../../../base/formats/json.ts'

/** A field of a message as a form shows it. Fields of an object inside have a path: `request.client`. */
export interface FormField {
  path: string
  kind: 'text' | 'number' | 'switch' | 'data'
  /** The initial input value. */
  text: string
}

type Plain = Readonly<Record<string, unknown>>

/** Every field that has a value and is not the type. Lists are written as data. */
export function formFields(message: object, before = ''): FormField[] {
  return Object.entries(message).flatMap(([name, value]: [string, unknown]): FormField[] => {
    const path = `${before}${name}`
    if (value === null || value === undefined || path === 'type') return []
    if (typeof value === 'boolean') return [{ path, kind: 'switch', text: value ? 'yes' : 'no' }]
    if (typeof value === 'number') return [{ path, kind: 'number', text: String(value) }]
    if (typeof value === 'string') return [{ path, kind: 'text', text: value }]
    if (typeof value !== 'object' || Array.isArray(value)) return [{ path, kind: 'data', text: JSON.stringify(value) }]
    return formFields(value, `${path}.`)
  })
}

/** Returns the edited message, or errors by field path. */
export function readForm(
  message: object,
  typed: Readonly<Record<string, string>>,
): { message: { type: string } } | { problems: Readonly<Record<string, string>> } {
  const problems: Record<string, string> = {}
  const read = (part: object, before: string): Plain =>
    Object.fromEntries(
      Object.entries(part).map(([name, value]: [string, unknown]) => {
        const path = `${before}${name}`
        const text = typed[path]
        if (text === undefined) return [name, isMapping(value) ? read(value, `${path}.`) : value]
        const found = readValue(value, text)
        if ('problem' in found) problems[path] = found.problem
        return [name, 'problem' in found ? value : found.value]
      }),
    )
  const changed = read(message, '') as { type: string }
  return Object.keys(problems).length > 0 ? { problems } : { message: changed }
}

/** Parses the text as the same type as the previous value. */
function readValue(before: unknown, text: string): { value: unknown } | { problem: string } {
  if (typeof before === 'string') return { value: text }
  if (typeof before === 'boolean') return { value: text === 'yes' }
  if (typeof before === 'number') return readNumber(before, text)
  const value = jsonIn(text)
  if (value === undefined) return { problem: `Expected JSON like ${JSON.stringify(before)}` }
  const wrong = shapeProblem(before, value, 'it')
  return wrong === null ? { value } : { problem: wrong }
}

function readNumber(before: number, text: string): { value: number } | { problem: string } {
  const value = text.trim() === '' ? Number.NaN : Number(text)
  const least = Math.min(0, before)
  const isWhole = Number.isInteger(before)
  if (Number.isFinite(value) && value >= least && (!isWhole || Number.isSafeInteger(value))) return { value }
  return { problem: `Expected a ${isWhole ? 'whole ' : ''}number from ${least}, found “${text}”` }
}

/**
 * Why the value's shape differs from the previous one, or null. An empty list must stay empty, because its item type is
 * unknown.
 */
function shapeProblem(before: unknown, value: unknown, name: string): string | null {
  if (Array.isArray(before)) {
    if (!Array.isArray(value)) return `Expected ${name} to be a list`
    if (before.length === 0 && value.length > 0) return `Expected ${name} to stay empty`
    return firstOf(value.map((item, i) => shapeProblem(before[Math.min(i, before.length - 1)], item, `item ${i + 1}`)))
  }
  if (isMapping(before)) {
    if (!isMapping(value)) return `Expected ${name} to be an object`
    const names = Object.keys(before).toSorted().join(', ')
    if (Object.keys(value).toSorted().join(', ') !== names) return `Expected ${name} to have the fields ${names}`
    return firstOf(Object.entries(before).map(([key, one]) => shapeProblem(one, (value as Plain)[key], key)))
  }
  if (typeof before === 'number' && typeof value === 'number') {
    const read = readNumber(before, String(value))
    return 'problem' in read ? `${name}: ${read.problem}` : null
  }
  return typeof before === typeof value && (before === null) === (value === null)
    ? null
    : `Expected ${name} to be a ${before === null ? 'null' : typeof before}`
}

const firstOf = (problems: readonly (string | null)[]): string | null => problems.find((one) => one !== null) ?? null
