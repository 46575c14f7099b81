import { createScanner, type JSONPath, stripComments, visit } from 'jsonc-parser'
import type { Path } from '../shape/path.ts'
import { atMost, JSON_LIMITS } from './limits.ts'

/** Comments and trailing commas are accepted, as in VS Code. */
const OPTIONS = { allowTrailingComma: true }

interface JsonProblem {
  at: number
  /** Null for a syntax error. */
  why: string | null
  /** Of a list or an object that is too long. */
  path?: Path
}

/** Ends a visit. */
class Stop extends Error {
  readonly problem: JsonProblem

  constructor(problem: JsonProblem) {
    super()
    this.problem = problem
  }
}

export type JsonRead = { ok: true; value: unknown } | { ok: false; problem: JsonProblem }

/** Parses JSON that may have comments. No value is built until the text is known to be valid and within the limits. */
export function readJson(text: string, limits = JSON_LIMITS): JsonRead {
  try {
    return { ok: true, value: JSON.parse(strictJson(withoutPadding(text), limits)) }
  } catch (error) {
    if (error instanceof Stop) return { ok: false, problem: error.problem }
    throw error
  }
}

/** The value of `readJson`, or undefined. */
export function parseJson(text: string): unknown {
  const read = readJson(text)
  return read.ok ? read.value : undefined
}

const tooMany = (at: number, most: number, what: string): Stop =>
  new Stop({ at, why: `${atMost(most, what)} in a file, found more` })

/** An object or a list whose end has not been reached. */
interface Open {
  at: number
  items: number
  keys?: Set<string>
}

/** The text without comments and trailing commas. Stops at the first syntax error, duplicate key or exceeded limit. */
function strictJson(text: string, limits: typeof JSON_LIMITS): string {
  const open: Open[] = []
  const trailingCommas: number[] = []
  let comma: number | null = null
  let values = 0
  let listsAndObjects = 0
  let hasComments = false
  const onValue = (at: number, path: () => JSONPath): void => {
    comma = null
    if (++values > limits.values) throw tooMany(at, limits.values, 'values')
    const parent = open.at(-1)
    if (parent === undefined || ++parent.items <= limits.items) return
    const what = parent.keys === undefined ? 'items' : 'fields'
    const why = `expected fewer ${what}, found more than ${limits.items.toLocaleString('en')}`
    throw new Stop({ at: parent.at, why, path: path().slice(0, -1) })
  }
  const enter = (at: number, _length: number, _line: number, _column: number, path: () => JSONPath): void => {
    onValue(at, path)
    if (++listsAndObjects > limits.listsAndObjects) throw tooMany(at, limits.listsAndObjects, 'lists and objects')
    if (open.push({ at, items: 0 }) > limits.depth)
      throw new Stop({ at, why: atMost(limits.depth, 'levels of nesting') })
  }
  const leave = (): void => {
    if (comma !== null) trailingCommas.push(comma)
    comma = null
    open.pop()
  }
  visit(
    text,
    {
      onObjectBegin: enter,
      onArrayBegin: enter,
      onObjectEnd: leave,
      onArrayEnd: leave,
      onLiteralValue: (_value, at, _length, _line, _column, path) => onValue(at, path),
      onObjectProperty(key, at) {
        const keys = ((open.at(-1) as Open).keys ??= new Set())
        if (keys.has(key)) throw new Stop({ at, why: `expected each field once, found “${key}” a second time` })
        keys.add(key)
      },
      onSeparator(sign, at) {
        if (sign === ',') comma = at
      },
      onComment() {
        hasComments = true
      },
      onError(_code, at) {
        // The scanner reads `01` as two numbers; point to the first.
        throw new Stop({ at: /^0\d/.test(text.slice(at - 1, at + 1)) ? at - 1 : at, why: null })
      },
    },
    OPTIONS,
  )
  const rest = [-1, ...trailingCommas].map((at, i) => text.slice(at + 1, trailingCommas[i])).join('')
  return hasComments ? stripComments(rest) : rest
}

/** Whether a JSON object is valid as far as it goes, but ends before its last brace. */
export function isCutOff(text: string): boolean {
  const read = /^\s*\{/.test(text) ? readJson(text) : null
  if (read === null || read.ok || read.problem.why !== null) return false
  const { problem } = read
  const scanner = createScanner(withoutPadding(text), true)
  scanner.setPosition(problem.at)
  scanner.scan()
  // A number that is cut after its sign, or a word such as `tru`, is still one token.
  return text.slice(scanner.getPosition()).trim() === '' && !/^[\]}]/.test(text.slice(problem.at))
}

/** The offset of a path in valid JSON, or of its nearest existing ancestor. For a field it is that of the key. */
export function jsonOffset(text: string, path: Path): number {
  let offset = 0
  let depth = 0
  let found = -1
  const isOnPath = (here: JSONPath) => here.every((step, i) => step === path[i])
  // A field's key comes before its value, so the key wins.
  const reach = (at: number, here: () => JSONPath): void => {
    if (depth !== found + 1 || !isOnPath(here())) return
    offset = at
    if (++found === path.length) throw new Stop({ at, why: null })
  }
  const enter = (at: number, _length: number, _line: number, _column: number, here: () => JSONPath): void => {
    reach(at, here)
    depth++
  }
  const leave = (): void => void depth--
  try {
    visit(
      withoutPadding(text),
      {
        onObjectBegin: enter,
        onArrayBegin: enter,
        onObjectEnd: leave,
        onArrayEnd: leave,
        onLiteralValue: (_value, at, _length, _line, _column, here) => reach(at, here),
        onObjectProperty: (key, at, _length, _line, _column, parent) => reach(at, () => [...parent(), key]),
      },
      OPTIONS,
    )
  } catch (error) {
    if (!(error instanceof Stop)) throw error
  }
  return offset
}

/**
 * Turns long runs of blanks between tokens into comments of the same length. The library's scanner skips a comment, but
 * collects blanks one by one, at 32 bytes each.
 */
export function withoutPadding(text: string): string {
  if (!/[ \t]{64}/.test(text)) return text
  // With `{64,}`, millions of blanks would overflow the stack.
  const scanner = createScanner(text)
  const padding = /[ \t]{64}[ \t]*/y
  let result = ''
  let copied = 0
  for (let at = 0; at < text.length; at = scanner.getPosition()) {
    padding.lastIndex = at
    if (padding.test(text)) {
      result += `${text.slice(copied, at)} /*${text.slice(at + 3, padding.lastIndex - 2)}*/`
      copied = padding.lastIndex
      scanner.setPosition(copied)
    } else scanner.scan()
  }
  return result + text.slice(copied)
}
