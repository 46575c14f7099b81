import { fail, ok, type Result } from '../../../../../kit/index.ts'

/** A row as an expression sees it: its `id`, and its `value`. */
export interface Row {
  readonly id: string
  readonly value: number
}

/** `null` is an undefined result, such as that of a division by zero. It meets no condition. */
type Value = number | string | boolean | null

/** An expression of the short language over `id` and `value`: `value % 3 = 0`, `id in (x, y)`, `value + 10`. */
export type Expression =
  | { readonly type: 'number'; readonly value: number }
  /** The name of a row, such as `x`. */
  | { readonly type: 'name'; readonly value: string }
  | { readonly type: 'id' }
  | { readonly type: 'value' }
  | { readonly type: 'not' | 'minus'; readonly of: Expression }
  | { readonly type: 'in'; readonly of: Expression; readonly among: readonly Expression[] }
  | { readonly type: 'pair'; readonly sign: Sign; readonly left: Expression; readonly right: Expression }

const BINDING = { or: 1, and: 2, '=': 4, '<>': 4, '<': 4, '<=': 4, '>': 4, '>=': 4 } as const
const ARITHMETIC = { '+': 5, '-': 5, '*': 6, '/': 6, '%': 6 } as const
const SIGNS = { ...BINDING, ...ARITHMETIC }
type Sign = keyof typeof SIGNS

export const LONGEST_EXPRESSION = 300

/** Whether the row meets the condition. A text that is no condition is met by no row. */
export const meets = (condition: string, row: Row): boolean => {
  const read = parse(condition)
  return read.ok && evaluate(read.value, row) === true
}

/** The value of the expression for this row; null if that is no whole number. */
export function compute(expression: string, row: Row): number | null {
  const read = parse(expression)
  const value = read.ok ? evaluate(read.value, row) : null
  return typeof value === 'number' && Number.isSafeInteger(value) ? value : null
}

/** Why this is no condition, in words; null if it is one. */
export function conditionProblem(text: string): string | null {
  const read = parse(text)
  if (!read.ok) return read.error
  return isTruth(read.value) ? null : `expected a condition, as in “value % 3 = 0”, found “${text}”`
}

/** Why this cannot be a new value, in words; null if it can. */
export function valueProblem(text: string): string | null {
  const read = parse(text)
  if (!read.ok) return read.error
  return isTruth(read.value) ? `expected a value, as in “value + 10”, found the condition “${text}”` : null
}

const isTruth = ({ type, ...rest }: Expression): boolean =>
  type === 'not' || type === 'in' || (type === 'pair' && !((rest as { sign: Sign }).sign in ARITHMETIC))

/** The rows that a condition names, as `id = x` does; null if any row may meet it. */
export function namedRows(condition: string): readonly string[] | null {
  const read = parse(condition)
  return read.ok ? named(read.value) : []
}

function named(expression: Expression): readonly string[] | null {
  if (expression.type === 'in') return expression.of.type === 'id' ? together(expression.among.map(literal)) : null
  if (expression.type !== 'pair') return null
  const { sign, left, right } = expression
  if (sign === '=') {
    if (left.type === 'id') return literal(right)
    return right.type === 'id' ? literal(left) : null
  }
  if (sign === 'and') {
    const one = named(left)
    const other = named(right)
    return one === null || other === null ? (one ?? other) : one.filter((id) => other.includes(id))
  }
  return sign === 'or' ? together([named(left), named(right)]) : null
}

const literal = (expression: Expression): readonly string[] | null =>
  expression.type === 'name' || expression.type === 'number' ? [String(expression.value)] : null

const together = (parts: readonly (readonly string[] | null)[]): readonly string[] | null =>
  parts.includes(null) ? null : [...new Set(parts.flatMap((ids) => ids ?? []))]

function evaluate(expression: Expression, row: Row): Value {
  switch (expression.type) {
    case 'number':
    case 'name':
      return expression.value
    case 'id':
      return /^\d+$/.test(row.id) ? Number(row.id) : row.id
    case 'value':
      return row.value
    case 'not':
      return evaluate(expression.of, row) === false
    case 'minus':
      return arithmetic('-', 0, evaluate(expression.of, row))
    case 'in': {
      const value = evaluate(expression.of, row)
      return expression.among.some((one) => evaluate(one, row) === value)
    }
    case 'pair':
      return combine(expression.sign, evaluate(expression.left, row), evaluate(expression.right, row))
  }
}

function combine(sign: Sign, left: Value, right: Value): Value {
  if (sign === 'and') return left === true && right === true
  if (sign === 'or') return left === true || right === true
  if (sign in ARITHMETIC) return arithmetic(sign, left, right)
  if (left === null || right === null || typeof left !== typeof right) return null
  switch (sign) {
    case '=':
      return left === right
    case '<>':
      return left !== right
    case '<':
      return left < right
    case '<=':
      return left <= right
    case '>':
      return left > right
    default:
      return left >= right
  }
}

/** On whole numbers, as databases do it: 7 / 2 is 3. */
function arithmetic(sign: Sign, left: Value, right: Value): Value {
  if (typeof left !== 'number' || typeof right !== 'number') return null
  switch (sign) {
    case '+':
      return left + right
    case '-':
      return left - right
    case '*':
      return left * right
    case '/':
      return right === 0 ? null : Math.trunc(left / right)
    default:
      // A remainder of −0 would not equal 0 in a fingerprint.
      return right === 0 ? null : (left % right) + 0
  }
}

const known = new Map<string, Result<Expression>>()

/** Reads an expression. Recent results are cached. */
export function parse(text: string): Result<Expression> {
  const before = known.get(text)
  if (before !== undefined) return before
  if (known.size > 500) known.clear()
  const read = new Reader(text).whole()
  known.set(text, read)
  return read
}

/** A precedence-climbing parser. */
class Reader {
  readonly #text: string
  readonly #words: readonly string[]
  #next = 0

  constructor(text: string) {
    this.#text = text
    this.#words = text.match(/\d+|\w+|<>|!=|<=|>=|\S/g) ?? []
  }

  whole(): Result<Expression> {
    if (this.#text.length > LONGEST_EXPRESSION)
      return fail(`expected at most ${LONGEST_EXPRESSION} characters, found ${this.#text.length}`)
    try {
      const expression = this.#expression(0)
      return this.#next === this.#words.length ? ok(expression) : fail(this.#unexpected('the end'))
    } catch (error) {
      if (error instanceof Misread) return fail(error.message)
      throw error
    }
  }

  #expression(least: number): Expression {
    let left = this.#operand()
    for (;;) {
      const word = this.#peek()
      const sign = (word === '!=' ? '<>' : word) as Sign
      if (word === 'in' && least < 4) {
        this.#next++
        left = { type: 'in', of: left, among: this.#list() }
      } else if (Object.hasOwn(SIGNS, sign) && SIGNS[sign] > least) {
        this.#next++
        left = { type: 'pair', sign, left, right: this.#expression(SIGNS[sign]) }
      } else return left
    }
  }

  #operand(): Expression {
    const word = this.#peek()
    if (word === undefined || /^[^\w(-]/.test(word) || /^(and|or|in)$/.test(word)) this.#fail('a value')
    this.#next++
    if (word === '(') {
      const inner = this.#expression(0)
      this.#take(')')
      return inner
    }
    if (word === '-') return { type: 'minus', of: this.#expression(6) }
    if (word === 'not') return { type: 'not', of: this.#expression(3) }
    if (word === 'id' || word === 'value') return { type: word }
    const written = this.#words[this.#next - 1] as string
    return /^\d/.test(written) ? { type: 'number', value: Number(written) } : { type: 'name', value: written }
  }

  #list(): Expression[] {
    this.#take('(')
    const among = [this.#expression(4)]
    while (this.#peek() === ',') {
      this.#next++
      among.push(this.#expression(4))
    }
    this.#take(')')
    return among
  }

  #take(word: string): void {
    if (this.#peek() !== word) this.#fail(`“${word}”`)
    this.#next++
  }

  /** Keywords ignore case; the names of rows do not. */
  #peek(): string | undefined {
    return this.#words[this.#next]?.toLowerCase()
  }

  #fail(expected: string): never {
    throw new Misread(this.#unexpected(expected))
  }

  #unexpected(expected: string): string {
    const found = this.#words[this.#next]
    return `expected ${expected}, found ${found === undefined ? 'the end' : `“${found}”`} in “${this.#text}”`
  }
}

class Misread extends Error {}
