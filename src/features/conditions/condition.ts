import { broken } from '../../base/assert.ts'
import { asWord, unquoted } from '../../base/typed/quotes.ts'
import { LogicReader } from './logic-reader.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { Predicate, Seen } from '../definition/parts/predicate.ts'
import { HISTORY, KEEPS } from './history-predicates.ts'
import { NO_VIOLATION, commonPredicatesOf, VIOLATION } from './common-predicates.ts'
import { statedLosses } from './loss-predicates.ts'
import { idOf, siteCalled } from '../sites/own-names.ts'
import type { Sited } from '../sites/sites.ts'

/** A statement about the world that is true or false at each moment, read from the predicate language. */
export type Condition =
  | { type: 'and' | 'or'; parts: readonly Condition[] }
  | { type: 'not'; part: Condition }
  | {
      type: 'atom'
      predicate: Predicate<LabTypes>
      args: readonly string[]
      /** The pattern placeholder of each argument: `SERVER`, `OPERATION` and so on. */
      slots: readonly string[]
      /** A value in quotes has a second spelling: a verb stores quotes that it is given. */
      respelt?: readonly string[]
      text: string
    }

/**
 * Parses lab and built-in predicates joined by `and`, `or`, `not` and parentheses. Multi-word values need double
 * quotes. Errors quote the input and suggest the closest predicate.
 */
export function parseCondition(lab: AnyLab, text: string): Result<Condition> {
  const reader = new Reader(tokens(text), [...lab.predicates, ...commonPredicatesOf(lab)])
  const found = reader.either()
  if (!found.ok) return found
  const rest = reader.peek()
  return rest === undefined ? found : fail(`unexpected “${rest}” in “${text}”`)
}

/** Parses a condition that was validated when its file was read. */
export function validCondition(lab: AnyLab, text: string): Condition {
  const read = parseCondition(lab, text)
  return read.ok ? read.value : broken(`a condition that was read before cannot be read: ${read.error}`)
}

export function holds(
  condition: Condition,
  lab: AnyLab,
  world: World<LabTypes>,
  seen: Seen,
  answers?: Answers,
): boolean {
  switch (condition.type) {
    case 'and':
      return condition.parts.every((part) => holds(part, lab, world, seen, answers))
    case 'or':
      return condition.parts.some((part) => holds(part, lab, world, seen, answers))
    case 'not':
      return !holds(condition.part, lab, world, seen, answers)
    case 'atom':
      return holdsAtom(condition, lab, world, seen, answers)
  }
}

/** Cached results of predicates that only change with notes. Only valid at the furthest instant reached. */
export type Answers = WeakMap<Atom, { told: number; answer: boolean }>

export type Atom = Extract<Condition, { type: 'atom' }>

export function atomsIn(condition: Condition): Atom[] {
  if (condition.type === 'atom') return [condition]
  return condition.type === 'not' ? atomsIn(condition.part) : condition.parts.flatMap(atomsIn)
}

function holdsAtom(atom: Atom, lab: AnyLab, world: World<LabTypes>, seen: Seen, answers?: Answers): boolean {
  const { predicate } = atom
  const known = predicate.noted === true ? answers?.get(atom) : undefined
  if (known !== undefined && known.told === seen.told) return known.answer
  const args = resolved(atom, lab, world)
  const respelt = atom.respelt ? resolved({ ...atom, args: atom.respelt }, lab, world) : null
  const answer =
    (args !== null && predicate.holds(world, args, seen)) || (respelt !== null && predicate.holds(world, respelt, seen))
  if (predicate.noted === true) answers?.set(atom, { told: seen.told, answer })
  return answer
}

/**
 * Resolves aliases in the arguments. Returns null if a process has not joined yet or an alias matches none; the
 * predicate is then false.
 */
export function resolved(
  { args, slots, predicate }: Atom,
  lab: AnyLab,
  world: World<LabTypes>,
): readonly string[] | null {
  const names: string[] = []
  for (const [i, arg] of args.entries()) {
    const isProcess = PROCESS_SLOTS.has(slots[i] as string)
    const isAlias = isProcess && Object.hasOwn(lab.aliases, arg)
    const name = isAlias ? (lab.aliases[arg]?.(world) ?? null) : withId(world, slots[i] as string, arg)
    if (name === null || (isProcess && !world.has(name) && !(predicate.takesSites && siteCalled(world, name) >= 0)))
      return null
    names.push(name)
  }
  return names
}

/** An argument with the id in place of a process's own name, also in an operation such as `shop#2`. */
export const withId = (run: Sited, slot: string, arg: string): string =>
  PROCESS_SLOTS.has(slot) || (slot === 'OPERATION' && arg.includes('#'))
    ? arg.replace(/^(?![nc]\d+$)[^#]+/, (name) => idOf(run, name))
    : arg

/** A name in a condition, with its pattern placeholder: `SERVER`, `OPERATION` and so on. */
export interface Named {
  slot: string
  name: string
  /** The allowed values, if the predicate restricts them. */
  words: readonly string[] | undefined
  takesSites?: boolean | undefined
}

export function namesIn(condition: Condition): Named[] {
  return atomsIn(condition).flatMap(({ args, slots, predicate }) =>
    args.map((name, i) => ({
      slot: slots[i] as string,
      name,
      words: predicate.words,
      takesSites: predicate.takesSites,
    })),
  )
}

/** Whether the condition asserts that a monitor found a violation, taking negation into account. */
export function speaksOfViolation(condition: Condition, denied = false): boolean {
  if (condition.type === 'not') return speaksOfViolation(condition.part, !denied)
  if (condition.type !== 'atom') return condition.parts.some((part) => speaksOfViolation(part, denied))
  return (denied ? [NO_VIOLATION, HISTORY, KEEPS] : [VIOLATION]).includes(condition.predicate.pattern)
}

/** The first sentence about lost writes that counts in the condition's favour while no write is lost. */
export function denialOfLoss(condition: Condition, denied = false): Atom | undefined {
  if (condition.type === 'not') return denialOfLoss(condition.part, !denied)
  if (condition.type !== 'atom') return condition.parts.map((part) => denialOfLoss(part, denied)).find(Boolean)
  const count = statedLosses(condition.predicate.pattern, condition.args)
  return count !== undefined && (count === 0) !== denied ? condition : undefined
}

const PROCESS_SLOTS = new Set(['SERVER', 'CLIENT', 'PROCESS'])
/** Names that seldom have a space in them. */
const ONE_WORD = new Set([...PROCESS_SLOTS, 'OPERATION', 'NUMBER'])
const RESERVED = new Set(['and', 'or', 'not', '(', ')'])

const isSlot = (word: string): boolean => /^[A-Z]{2,}$/.test(word)
const slotsOf = ({ pattern }: Predicate<LabTypes>): string[] => pattern.split(' ').filter(isSlot)

/** A token and its position. An opening parenthesis also records where it closes and whether it contains clauses. */
export type Token =
  | { type: 'word'; text: string; from: number; to: number }
  | { type: 'open'; text: string; from: number; to: number; end: number; temporal: boolean }

/** Tokenises an expectation. Fails on an unclosed parenthesis. */
export function clauseTokens(text: string): Result<Token[]> {
  const found: Token[] = []
  const open: Extract<Token, { type: 'open' }>[] = []
  for (const { 0: word, index } of text.matchAll(WORDS)) {
    const at = { text: word, from: index, to: index + word.length }
    if (word === '(') {
      const token: Extract<Token, { type: 'open' }> = { type: 'open', ...at, end: -1, temporal: false }
      open.push(token)
      found.push(token)
      continue
    }
    if (word === ')') {
      const inner = open.pop()
      if (inner === undefined) return fail(`unexpected “)” in “${text}”`)
      inner.end = found.length
      const around = open.at(-1)
      if (around !== undefined) around.temporal ||= inner.temporal
    } else if (open.length > 0 && TEMPORAL.has(word)) (open.at(-1) as { temporal: boolean }).temporal = true
    found.push({ type: 'word', ...at })
  }
  return open.length === 0 ? ok(found) : fail(`a parenthesis is not closed in “${text}”`)
}

/** Multi-word names may also use curly quotes. Around a single word, curly quotes are part of the word. */
const WORDS = /(?:"[^"]*")+|“[^”]*\s[^”]*”|[()]|[^\s()"]+|"/g
const TEMPORAL = new Set(['always', 'eventually', 'within'])

const tokens = (text: string): string[] =>
  text.match(WORDS)?.map((word) => word.replace(/^“(.*\s.*)”$/s, (_, name: string) => asWord(name))) ?? []

/** Reads the words of a condition. */
class Reader extends LogicReader<Condition> {
  readonly #words: readonly string[]
  readonly #predicates: readonly Predicate<LabTypes>[]

  constructor(words: readonly string[], predicates: readonly Predicate<LabTypes>[]) {
    super()
    this.#words = words
    this.#predicates = predicates
  }

  peek(): string | undefined {
    return this.#words[this.place]
  }

  protected join(type: 'and' | 'or', parts: readonly Condition[]): Condition {
    return { type, parts }
  }

  protected negate(part: Condition): Condition {
    return { type: 'not', part }
  }

  protected notClosed(): string {
    return 'a parenthesis is not closed'
  }

  protected leaf(): Result<Condition> {
    const words: string[] = []
    while (this.peek() !== undefined && !RESERVED.has(this.peek() as string))
      words.push(this.#words[this.place++] as string)
    if (words.length === 0)
      return fail(`expected a sentence, found ${this.peek() === undefined ? 'the end' : `“${this.peek()}”`}`)
    for (const predicate of this.#predicates) {
      const args = match(predicate.pattern.split(' '), words)
      if (args !== null) return ok(atomOf(predicate, args, words.join(' ')))
    }
    const said = `“${words.join(' ')}” is no sentence of this lab`
    const quoted = withQuotes(this.#predicates, words)
    if (quoted !== null) return fail(`${said}; a name of several words stands in double quotes: ${quoted}`)
    return fail(`${said}; the nearest is “${nearest(this.#predicates, words)}”`)
  }
}

function atomOf(predicate: Predicate<LabTypes>, words: readonly string[], text: string): Atom {
  const typed = words.map((word) => (word.startsWith('"') ? `"${unquoted(word).replaceAll('""', '"')}"` : word))
  const slots = slotsOf(predicate)
  const args = typed.map((word, i) => (word.startsWith('"') || slots[i] === 'VALUE' ? unquoted(word) : word))
  const respelt = args.map((arg, i) => (slots[i] === 'VALUE' ? (typed[i] as string) : arg))
  return { type: 'atom', predicate, args, slots, text, ...(respelt.some((arg, i) => arg !== args[i]) && { respelt }) }
}

function match(pattern: readonly string[], words: readonly string[]): string[] | null {
  if (pattern.length !== words.length) return null
  const args: string[] = []
  for (const [i, expected] of pattern.entries()) {
    const word = words[i] as string
    if (!isSlot(expected)) {
      if (expected !== word) return null
    } else if (expected === 'NUMBER' && !/^\d+$/.test(word)) return null
    else if (word === '"') return null
    else args.push(word)
  }
  return args
}

/** Suggests quotes around several words if the input would then match a predicate; otherwise null. */
function withQuotes(predicates: readonly Predicate<LabTypes>[], words: readonly string[]): string | null {
  for (const { pattern } of predicates) {
    const expected = pattern.split(' ')
    const more = words.length - expected.length
    if (more < 1) continue
    for (const [i, slot] of expected.entries()) {
      if (!isSlot(slot) || ONE_WORD.has(slot)) continue
      const name = `"${words.slice(i, i + more + 1).join(' ')}"`
      const joined = [...words.slice(0, i), name, ...words.slice(i + more + 1)]
      if (!name.slice(1, -1).includes('"') && match(expected, joined) !== null) return joined.join(' ')
    }
  }
  return null
}

/** The pattern that shares most words with the input, misspelt ones included. Ties go to a pattern of the same length. */
function nearest(predicates: readonly Predicate<LabTypes>[], words: readonly string[]): string {
  const likeness = (pattern: string): number => {
    const expected = pattern.split(' ')
    const shared = expected.map((word) => (words.includes(word) ? 2 : 1.5 * Number(words.some(resembles(word)))))
    return shared.reduce((sum, one) => sum + one, Number(expected.length === words.length))
  }
  let best = predicates[0]?.pattern ?? ''
  for (const { pattern } of predicates) if (likeness(pattern) > likeness(best)) best = pattern
  return best
}

/** Letters in another order, or one letter off. This avoids an edit distance, whose library every lab would load. */
function resembles(word: string): (typed: string) => boolean {
  const strays = (some: string, other: string) => some.split('').filter((letter) => !other.includes(letter)).length
  return (typed) =>
    word.length > 3 && Math.abs(typed.length - word.length) < 2 && strays(typed, word) < 2 && strays(word, typed) < 2
}
