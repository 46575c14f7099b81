import { createScanner, findNodeAtLocation, getNodeValue, type Node, parseTree, visit } from 'jsonc-parser'
import type { Path } from '../shape/path.ts'

/** Comments and trailing commas are accepted, as in VS Code. */
const OPTIONS = { allowTrailingComma: true }
const MAX_DEPTH = 50

/** Ends a visit. `why` is null for a syntax error. */
class Problem extends Error {
  readonly found: { at: number; why: string | null }

  constructor(at: number, why: string | null) {
    super()
    this.found = { at, why }
  }
}

/** Finds the first syntax error, duplicate key or excessive nesting. Null if there is none. */
export function jsonProblem(text: string): Problem['found'] | null {
  /** The keys of each enclosing object or array. */
  const open: Set<string>[] = []
  const enter = (at: number): void => {
    if (open.push(new Set()) > MAX_DEPTH) throw new Problem(at, `expected at most ${MAX_DEPTH} levels of nesting`)
  }
  const leave = (): void => void open.pop()
  const onObjectProperty = (key: string, at: number): void => {
    if (open.at(-1)?.has(key) === true) throw new Problem(at, `expected each field once, found “${key}” a second time`)
    open.at(-1)?.add(key)
  }
  const onError = (_code: number, at: number): never => {
    // The scanner reads `01` as two numbers; point to the first.
    throw new Problem(/^0\d/.test(text.slice(at - 1, at + 1)) ? at - 1 : at, null)
  }
  try {
    const nesting = { onObjectBegin: enter, onArrayBegin: enter, onObjectEnd: leave, onArrayEnd: leave }
    visit(withoutPadding(text), { ...nesting, onObjectProperty, onError }, OPTIONS)
    return null
  } catch (error) {
    if (error instanceof Problem) return error.found
    throw error
  }
}

/** Whether a JSON object is valid as far as it goes, but ends before its last brace. */
export function isCutOff(text: string): boolean {
  const problem = /^\s*\{/.test(text) ? jsonProblem(text) : null
  if (problem?.why !== null) return false
  const scanner = createScanner(withoutPadding(text), true)
  scanner.setPosition(problem.at)
  scanner.scan()
  // A number that is cut after its sign, or a word such as `tru`, is still one token.
  return text.slice(scanner.getPosition()).trim() === '' && !/^[\]}]/.test(text.slice(problem.at))
}

/** The offset of a path in valid JSON, or of its nearest existing ancestor. For a field it is that of the key. */
export function jsonOffset(text: string, path: Path): number {
  let node = treeOf(text)
  for (const step of path) {
    const child = findNodeAtLocation(node, [step])
    if (child === undefined) break
    node = child
  }
  return node.parent?.type === 'property' ? node.parent.offset : node.offset
}

/** Parses JSON that may have comments. Returns undefined if it is invalid. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    if (jsonProblem(text) !== null) return undefined
    // The library's objects have no prototype.
    return JSON.parse(JSON.stringify(getNodeValue(treeOf(text))))
  }
}

const treeOf = (text: string): Node => parseTree(withoutPadding(text), [], OPTIONS) as Node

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
