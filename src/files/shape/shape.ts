import { distance } from 'fastest-levenshtein'
import * as v from 'valibot'
import { isMapping } from '../../base/formats/json.ts'
import { equivalentText } from '../../base/typed/other-names.ts'
import { foundText, type Path } from './path.ts'

/** An object with these fields and no others; the message names them. */
export function fields<const T extends v.ObjectEntries>(entries: T) {
  return v.strictObject(entries, ({ expected, received, input }) => {
    if (expected === 'never') return unknownField(Object.keys(entries), String(input))
    return received === 'undefined' ? 'expected this field, found nothing' : `expected an object, found ${received}`
  })
}

function unknownField(known: readonly string[], key: string): string {
  const meant = known.find((name) => isMisspelling(key, name))
  return `expected one of ${known.join(', ')}, found the unknown field "${key.slice(0, 100)}"${meant ? `; did you mean ${meant}?` : equivalentText(key, known)}`
}

/** In another case, with two letters swapped, or one letter off. */
function isMisspelling(key: string, name: string): boolean {
  const a = key.slice(0, 60).toLowerCase()
  const b = name.toLowerCase()
  const letters = (word: string) => word.split('').toSorted().join('')
  return a === b || (b.length > 3 && distance(a, b) <= (letters(a) === letters(b) ? 2 : 1))
}

export interface ShapeProblem {
  path: Path
  /** What was found and what was expected. */
  why: string
  /** The path ends in a field that the format does not have. */
  isUnknownField?: true
}

export type Shaped<T> = { ok: true; value: T } | { ok: false; problem: ShapeProblem }

/** Checks a value’s shape. The error names the field, what was found and what was expected. */
export function checkWith<const S extends v.GenericSchema>(
  schema: S,
  value: unknown,
  kind = 'a scenario',
): Shaped<v.InferOutput<S>> {
  if (!isMapping(value)) return { ok: false, problem: { path: [], why: `expected ${kind}, found ${foundText(value)}` } }
  const result = v.safeParse(schema, value)
  return result.success ? { ok: true, value: result.output } : { ok: false, problem: problemOf(cause(result.issues)) }
}

type Issue = v.BaseIssue<unknown>

/** The first issue. If a field is missing because it is misspelt, the unknown field of the same object says more. */
function cause([first, ...others]: readonly [Issue, ...Issue[]]): Issue {
  const { input: object, key } = first.path?.at(-1) ?? {}
  if (first.type !== 'strict_object' || first.input !== undefined) return first
  const unknown = others.find((issue) => isForeignField(issue) && issue.path?.at(-1)?.input === object)
  const isMisspelt = Object.keys(Object(object)).some((name) => isMisspelling(name, String(key)))
  return unknown !== undefined && isMisspelt ? unknown : first
}

function problemOf(first: Issue): ShapeProblem {
  const issue = deepest(first)
  const path = (issue.path ?? []).map(({ key }) => (typeof key === 'number' ? key : String(key)))
  const unknown = isForeignField(issue) && { isUnknownField: true as const }
  if (isQuotedByMistake(issue))
    return { path, why: `expected ${issue.input} without quotes, found ${foundText(issue.input)}` }
  if (issue.message.includes('found')) return { path, why: issue.message.slice(0, 700), ...unknown }
  const expected = issue.message.startsWith('expected') ? issue.message : `expected ${expectedText(issue)}`
  const found = issue.type === 'max_length' ? Number(issue.received).toLocaleString('en') : foundText(issue.input)
  const lacksQuotes = /^expected a (text|sentence)/.test(expected) && /^(number|boolean)$/.test(typeof issue.input)
  return { path, why: `${expected}, found ${found}${lacksQuotes ? '; put it in quotes' : ''}` }
}

/** Whether a text such as "1" or "true" would have the right type without its quotes. */
function isQuotedByMistake(issue: Issue): issue is Issue & { input: string } {
  const { input, expected, type } = issue
  if (typeof input !== 'string' || !/^(-?\d{1,15}(\.\d{1,15})?|true|false)$/.test(input)) return false
  if (/\d/.test(input)) return type === 'number' || (expected ?? '').split(/[()| ]/).includes(input)
  return type === 'boolean'
}

function expectedText({ expected, type }: Issue): string {
  if (type === 'union') return 'a text or an object'
  return PLAIN_WORDS[expected ?? ''] ?? expected ?? 'something else'
}

const PLAIN_WORDS: Record<string, string> = {
  string: 'a text',
  number: 'a number',
  boolean: 'true or false',
  Array: 'a list',
  Object: 'an object',
}

/**
 * A union error is not specific, so this reports the alternative that matched furthest, if any. A field that is unknown
 * to several alternatives does not select one.
 */
function deepest(issue: Issue): Issue {
  if (issue.type !== 'union' || issue.issues === undefined) return issue
  const further = issue.issues.filter(gotSomewhere)
  const inner = further.find((each) => !isForeignField(each)) ?? (further.length === 1 ? further[0] : undefined)
  return inner === undefined
    ? issue
    : deepest({ ...inner, path: [...(issue.path ?? []), ...(inner.path ?? [])] as never })
}

/** Whether an alternative partly matched: it only has a wrong value or an extra field. */
function gotSomewhere(issue: Issue): boolean {
  if ((issue.path?.length ?? 0) === 0) return issue.type === 'max_length'
  return issue.type !== 'strict_object' || isForeignField(issue)
}

const isForeignField = (issue: Issue): boolean => issue.type === 'strict_object' && issue.expected === 'never'
